using System.Collections.Concurrent;
using System.Runtime.InteropServices;
using Jarvis.Platform.Core;
using Jarvis.Safety;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Options;

namespace Jarvis.Assistant.Chat;

/// <summary>Stores the assistant's memories. Each memory is private to one user.</summary>
public sealed class MemoryStore(AppDb db, IOptions<MemoryOptions> options, TimeProvider time)
{
    public const int MaxTextLength = 500;
    public const int MaxSummaryLength = 2_000;
    public const int MaxPerTier = 1_000;
    private const int MaxProposed = 50;
    private const int MaxCachedRows = 3 * MaxPerTier;

    /// <summary>How long a memory that the user deleted can be restored.</summary>
    public static readonly TimeSpan RestoreWindow = TimeSpan.FromDays(1);

    private static readonly Func<AppDbContext, long> ChangeCountQuery = EF.CompileQuery(
        (AppDbContext context) => context.Set<MemoryChangeCountEntity>().Select(e => e.Count).Single()
    );

    /// <summary>
    /// Each user's rows with the change count at which they were read. Loading the rows takes longer than searching
    /// them.
    /// </summary>
    private readonly ConcurrentDictionary<string, (long Changes, List<EmbeddedMemory> Rows)> _cache = new(
        StringComparer.Ordinal
    );

    /// <summary>
    /// Redacts secrets and truncates the text to the limit of the tier. Use it for generated text, where no user can
    /// correct a rejected value.
    /// </summary>
    public static string Sanitize(string text, MemoryTier tier)
    {
        var clean = MemorySecretFilter.Redact(PlainText.Stripped(text).ReplaceLineEndings(" ").Trim());
        var maxLength = GetMaxLength(tier);
        return ShortText.Fit(clean, maxLength);
    }

    /// <summary>Returns the IDs of the summaries of conversations in which the provider never answered.</summary>
    internal Task<List<long>> ListForeignSummariesAsync(
        string userName,
        string provider,
        CancellationToken cancellationToken
    ) =>
        db.ReadAsync(
            context =>
                context
                    .Set<MemoryEntity>()
                    .Where(memory => memory.UserName == userName && memory.Tier == MemoryTier.Conversation)
                    .Where(memory =>
                        !context
                            .Set<ChatLineEntity>()
                            .Any(line => line.ConversationId == memory.ReplacementKey && line.Provider == provider)
                    )
                    .Select(memory => memory.Id)
                    .ToList(),
            cancellationToken
        );

    /// <summary>Saves a memory. A fact with identical text is not duplicated.</summary>
    /// <exception cref="MemoryRefusedException">
    /// The text contains a secret or is too long, or the limit of facts is reached.
    /// </exception>
    public async Task<MemoryEntry> AddAsync(NewMemory memory, CancellationToken cancellationToken)
    {
        var text = ValidateText(memory.Text, memory.Tier);
        var now = time.GetUtcNow();
        var proposed = memory.Proposed && !options.Value.AcceptProposals;
        return await db.WriteAsync(
            context =>
            {
                if (memory.ReplacementKey is { } key)
                {
                    context
                        .Set<MemoryEntity>()
                        .Where(e => e.UserName == memory.UserName && e.Tier == memory.Tier && e.ReplacementKey == key)
                        .ExecuteDelete();
                }
                else if (FindDuplicate(context, memory, text, now) is { } duplicate)
                {
                    // If the user states a proposed fact, the proposal is accepted.
                    if (duplicate.Proposed && !proposed)
                    {
                        Accept(duplicate);
                        duplicate.Tainted = memory.Tainted;
                        duplicate.Source = memory.Source;
                        duplicate.Confidence = memory.Confidence;
                        context.Save(duplicate);
                    }

                    return ToEntry(duplicate);
                }

                EnforceLimit(context, memory, proposed, now);
                var row = new MemoryEntity
                {
                    UserName = memory.UserName,
                    Tier = memory.Tier,
                    Text = text,
                    Source = PlainText.Shown(memory.Source, 200),
                    Confidence = Math.Clamp(memory.Confidence, 0, 1),
                    Tainted = memory.Tainted,
                    Proposed = proposed,
                    ReplacementKey = memory.ReplacementKey,
                    At = now,
                    ExpiresAt = now + GetLifetime(memory.Tier, proposed),
                };
                context.Insert(row);
                return Reload(context, row);
            },
            cancellationToken
        );
    }

    /// <summary>Lists a user's memories: proposals first, then newest first.</summary>
    public Task<IReadOnlyList<MemoryEntry>> ListAsync(
        string userName,
        MemoryTier? tier,
        int limit,
        CancellationToken cancellationToken
    ) =>
        db.ReadAsync<IReadOnlyList<MemoryEntry>>(
            context =>
                Active(context, userName, time.GetUtcNow())
                    .Where(e => tier == null || e.Tier == tier)
                    .OrderByDescending(e => e.Proposed)
                    .ThenByDescending(e => e.At)
                    .ThenByDescending(e => e.Id)
                    .Take(limit)
                    .Select(e => new MemoryEntry(
                        e.Id,
                        e.Tier,
                        e.Text,
                        e.Source,
                        e.Confidence,
                        e.Tainted,
                        e.Proposed,
                        e.At,
                        e.ExpiresAt
                    ))
                    .ToList(),
            cancellationToken
        );

    public Task<bool> ExistsAsync(string userName, long id, CancellationToken cancellationToken) =>
        db.ReadAsync(context => Active(context, userName, time.GetUtcNow()).Any(e => e.Id == id), cancellationToken);

    /// <summary>Counts a user's memories by tier.</summary>
    public Task<IReadOnlyDictionary<MemoryTier, int>> CountAsync(
        string userName,
        CancellationToken cancellationToken
    ) =>
        db.ReadAsync<IReadOnlyDictionary<MemoryTier, int>>(
            context =>
            {
                var counts = Active(context, userName, time.GetUtcNow())
                    .GroupBy(e => e.Tier)
                    .Select(rows => new { Tier = rows.Key, Count = rows.Count() })
                    .ToDictionary(group => group.Tier, group => group.Count);
                return Enum.GetValues<MemoryTier>().ToDictionary(tier => tier, tier => counts.GetValueOrDefault(tier));
            },
            cancellationToken
        );

    /// <summary>
    /// Replaces the text of a memory. The taint flag stays, because a user who edits the text may overlook injected
    /// content.
    /// </summary>
    /// <exception cref="MemoryRefusedException">The text contains a secret or is too long.</exception>
    public Task<MemoryEntry?> EditAsync(string userName, long id, string text, CancellationToken cancellationToken) =>
        db.WriteAsync(
            context =>
            {
                if (Active(context, userName, time.GetUtcNow()).SingleOrDefault(e => e.Id == id) is not { } row)
                {
                    return null;
                }

                row.Text = ValidateText(text, row.Tier);
                row.Embedding = null;
                row.At = time.GetUtcNow();
                row.Confidence = 1;
                Accept(row);
                context.Save(row);
                return Reload(context, row);
            },
            cancellationToken
        );

    /// <summary>Accepts a proposed memory. Returns false if the user has no memory with this ID.</summary>
    public Task<bool> AcceptAsync(string userName, long id, CancellationToken cancellationToken) =>
        db.WriteAsync(
            context =>
            {
                if (Active(context, userName, time.GetUtcNow()).SingleOrDefault(e => e.Id == id) is not { } row)
                {
                    return false;
                }

                Accept(row);
                context.Save(row);
                return true;
            },
            cancellationToken
        );

    /// <summary>Soft-deletes a memory. It can be restored for one day.</summary>
    public Task<bool> DeleteAsync(string userName, long id, CancellationToken cancellationToken) =>
        db.WriteAsync(
            context =>
            {
                var now = time.GetUtcNow();
                return Active(context, userName, now)
                        .Where(e => e.Id == id)
                        .ExecuteUpdate(s => s.SetProperty(e => e.DeletedAt, now)) > 0;
            },
            cancellationToken
        );

    /// <summary>Restores a soft-deleted memory.</summary>
    public Task<bool> RestoreAsync(string userName, long id, CancellationToken cancellationToken) =>
        db.WriteAsync(
            context =>
            {
                var cutoff = time.GetUtcNow() - RestoreWindow;
                return context
                        .Set<MemoryEntity>()
                        .Where(e => e.Id == id && e.UserName == userName && e.DeletedAt > cutoff)
                        .ExecuteUpdate(s => s.SetProperty(e => e.DeletedAt, (DateTimeOffset?)null)) > 0;
            },
            cancellationToken
        );

    /// <summary>Permanently deletes all memories of a user and returns their count.</summary>
    public Task<int> ClearAsync(string userName, CancellationToken cancellationToken) =>
        db.WriteAsync(
            context => context.Set<MemoryEntity>().Where(e => e.UserName == userName).ExecuteDelete(),
            cancellationToken
        );

    /// <summary>Deletes expired memories, and soft-deleted memories that can no longer be restored.</summary>
    public Task ExpireAsync(CancellationToken cancellationToken) =>
        db.WriteAsync(
            context =>
            {
                var now = time.GetUtcNow();
                var cutoff = now - RestoreWindow;
                context.Set<MemoryEntity>().Where(e => e.ExpiresAt <= now || e.DeletedAt <= cutoff).ExecuteDelete();
            },
            cancellationToken
        );

    /// <summary>Returns a user's accepted memories that are neither expired nor deleted.</summary>
    internal Task<IReadOnlyList<EmbeddedMemory>> GetAcceptedAsync(
        string userName,
        CancellationToken cancellationToken
    ) =>
        db.ReadAsync<IReadOnlyList<EmbeddedMemory>>(
            context =>
            {
                // The counter is read before the rows, so that a change in between causes a reload instead of being
                // missed.
                var changes = ChangeCountQuery(context);
                var now = time.GetUtcNow();
                if (_cache.TryGetValue(userName, out var cached) && cached.Changes == changes)
                {
                    return cached.Rows.FindAll(r => !(r.Memory.ExpiresAt <= now));
                }

                var rows = Active(context, userName, now)
                    .Where(e => !e.Proposed)
                    .AsEnumerable()
                    .Select(ToEmbeddedMemory)
                    .ToList();
                if (
                    _cache.Any(h => h.Value.Changes < changes)
                    || _cache.Sum(h => h.Value.Rows.Count) + rows.Count > MaxCachedRows
                )
                {
                    _cache.Clear();
                }

                _cache[userName] = (changes, rows);
                return rows;
            },
            cancellationToken
        );

    /// <summary>Returns the IDs of the rows that match each full-text expression, across all users.</summary>
    internal Task<List<List<long>>> SearchIndexAsync(
        IEnumerable<string> expressions,
        CancellationToken cancellationToken
    ) =>
        db.ReadAsync(
            context => expressions.Select(expression => SearchIndex(context, expression)).ToList(),
            cancellationToken
        );

    /// <summary>Returns rows that have no embedding yet.</summary>
    internal Task<IReadOnlyList<(long Id, string Text)>> GetWithoutEmbeddingAsync(
        int limit,
        CancellationToken cancellationToken
    ) =>
        db.ReadAsync<IReadOnlyList<(long, string)>>(
            context =>
                context
                    .Set<MemoryEntity>()
                    .Where(e => e.Embedding == null)
                    .OrderBy(e => e.Id)
                    .Take(limit)
                    .ToList()
                    .ConvertAll(row => (row.Id, row.Text)),
            cancellationToken
        );

    /// <summary>Saves each embedding, unless the text of its row has changed in the meantime.</summary>
    internal Task SaveEmbeddingsAsync(
        IReadOnlyList<(long Id, string Text, float[] Vector)> rows,
        CancellationToken cancellationToken
    ) =>
        db.WriteAsync(
            context =>
            {
                foreach (var (id, text, vector) in rows)
                {
                    var bytes = MemoryMarshal.AsBytes(vector.AsSpan()).ToArray();
                    context
                        .Set<MemoryEntity>()
                        .Where(e => e.Id == id && e.Text == text)
                        .ExecuteUpdate(s => s.SetProperty(e => e.Embedding, bytes));
                }
            },
            cancellationToken
        );

    private static string ValidateText(string input, MemoryTier tier)
    {
        var text = PlainText.Stripped(input).ReplaceLineEndings(" ").Trim();
        if (text.Length is 0 || text.Length > GetMaxLength(tier))
        {
            throw new MemoryRefusedException(
                $"A memory must have 1 to {GetMaxLength(tier):N0} characters; this one has {text.Length:N0}."
            );
        }

        // A fact that was partly redacted is useless, so it is rejected too.
        return
            MemorySecretFilter.ContainsSecret(text)
            || tier is MemoryTier.Semantic && text.Contains(SecretRedactor.Blank, StringComparison.Ordinal)
            ? throw new MemoryRefusedException(
                "The text seems to contain a password, key or token, so it was not saved. "
                    + "Keep the secret in a password manager and save its location instead."
            )
            : text;
    }

    private static int GetMaxLength(MemoryTier tier) =>
        tier is MemoryTier.Conversation ? MaxSummaryLength : MaxTextLength;

    private TimeSpan? GetLifetime(MemoryTier tier, bool proposed)
    {
        if (tier is MemoryTier.Conversation)
        {
            return TimeSpan.FromDays(options.Value.ConversationDays);
        }

        return tier is MemoryTier.Episodic || proposed ? TimeSpan.FromDays(options.Value.EpisodicDays) : null;
    }

    private static IQueryable<MemoryEntity> Active(AppDbContext context, string userName, DateTimeOffset now) =>
        context
            .Set<MemoryEntity>()
            .Where(e => e.UserName == userName && e.DeletedAt == null && (e.ExpiresAt == null || e.ExpiresAt > now));

    private static MemoryEntity? FindDuplicate(
        AppDbContext context,
        NewMemory memory,
        string text,
        DateTimeOffset now
    ) =>
        memory.Tier is MemoryTier.Semantic
            ? Active(context, memory.UserName, now)
                .OrderBy(e => e.Id)
                .FirstOrDefault(e => e.Tier == MemoryTier.Semantic && EF.Functions.Collate(e.Text, "NOCASE") == text)
            : null;

    private static void Accept(MemoryEntity row)
    {
        row.Proposed = false;
        if (row.Tier is MemoryTier.Semantic)
        {
            row.ExpiresAt = null;
        }
    }

    // Facts are never evicted automatically. For entries that expire anyway, the oldest is evicted.
    private static void EnforceLimit(AppDbContext context, NewMemory memory, bool proposed, DateTimeOffset now)
    {
        var limit = proposed ? MaxProposed : MaxPerTier;
        var rows = Active(context, memory.UserName, now).Where(e => e.Tier == memory.Tier && e.Proposed == proposed);
        if (rows.Count() < limit)
        {
            return;
        }

        if (memory.Tier is MemoryTier.Semantic && !proposed)
        {
            throw new MemoryRefusedException(
                $"The limit of {MaxPerTier:N0} saved facts is reached. Delete some first."
            );
        }

        rows.OrderByDescending(e => e.Id).Skip(limit - 1).ExecuteDelete();
    }

    // EF Core cannot translate a full-text match.
    private static List<long> SearchIndex(AppDbContext context, string expression) =>
        [
            .. context.Database.SqlQuery<long>(
                $"SELECT rowid AS Value FROM memory_words WHERE memory_words MATCH {expression}"
            ),
        ];

    /// <summary>Returns a saved memory as later reads do, with its times truncated to milliseconds.</summary>
    private static MemoryEntry Reload(AppDbContext context, MemoryEntity row) =>
        ToEntry(context.Find<MemoryEntity>(row.Id)!);

    private static MemoryEntry ToEntry(MemoryEntity row) =>
        new(row.Id, row.Tier, row.Text, row.Source, row.Confidence, row.Tainted, row.Proposed, row.At, row.ExpiresAt);

    private static EmbeddedMemory ToEmbeddedMemory(MemoryEntity row) =>
        new(ToEntry(row), row.Embedding is null ? null : MemoryMarshal.Cast<byte, float>(row.Embedding).ToArray());
}

/// <summary>A memory with its embedding, which is null until it has been computed.</summary>
internal sealed record EmbeddedMemory(MemoryEntry Memory, float[]? Embedding);
