using System.Collections.Concurrent;
using System.Runtime.InteropServices;
using Dapper;
using Jarvis.Platform.Core;
using Jarvis.Safety;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.Options;

namespace Jarvis.Assistant.Chat;

/// <summary>Stores the assistant's memories. Each memory is private to one user.</summary>
/// <remarks>
/// Triggers maintain the full-text index and the change counter. A migration that rebuilds the table must create them again.
/// </remarks>
public sealed class MemoryStore(AppDb db, IOptions<MemoryOptions> options, TimeProvider time)
{
    public const int MaxTextLength = 500;
    public const int MaxSummaryLength = 2_000;
    public const int MaxPerTier = 1_000;
    private const int MaxProposed = 50;
    private const int MaxCachedRows = 3 * MaxPerTier;
    private const string EntryColumns = "id, tier, text, source, confidence, tainted, proposed, at, expires_at";

    /// <summary>Matches a user's memories that are neither deleted nor expired.</summary>
    private const string IsActive =
        "person = @userName AND forgotten_at IS NULL AND (expires_at IS NULL OR expires_at > @now)";

    /// <summary>How long a memory that the user deleted can be restored.</summary>
    public static readonly TimeSpan RestoreWindow = TimeSpan.FromDays(1);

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
            connection =>
                connection
                    .Query<long>(
                        """
                        SELECT id FROM memories WHERE person = @userName AND tier = @tier
                            AND NOT EXISTS (SELECT 1 FROM chat_lines WHERE chat = memories.about AND provider = @provider)
                        """,
                        new
                        {
                            userName,
                            tier = MemoryTier.Conversation,
                            provider,
                        }
                    )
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
            connection =>
            {
                if (memory.ReplacementKey is { } key)
                {
                    connection.Execute(
                        "DELETE FROM memories WHERE person = @UserName AND tier = @Tier AND about = @key",
                        new
                        {
                            memory.UserName,
                            memory.Tier,
                            key,
                        }
                    );
                }
                else if (FindDuplicate(connection, memory, text, now) is { } duplicate)
                {
                    // If the user states a proposed fact, the proposal is accepted.
                    if (!duplicate.Proposed || proposed)
                    {
                        return duplicate;
                    }

                    connection.Execute(
                        "UPDATE memories SET tainted = @Tainted, source = @Source, confidence = @Confidence WHERE id = @Id",
                        new
                        {
                            duplicate.Id,
                            memory.Tainted,
                            memory.Source,
                            memory.Confidence,
                        }
                    );
                    return Accept(connection, duplicate.Id);
                }

                EnforceLimit(connection, memory, proposed, now);
                var id = connection.QuerySingle<long>(
                    """
                    INSERT INTO memories (person, tier, text, source, confidence, tainted, proposed, about, at, expires_at)
                    VALUES (@UserName, @Tier, @text, @source, @confidence, @Tainted, @proposed, @ReplacementKey, @now, @expiresAt)
                    RETURNING id
                    """,
                    new
                    {
                        memory.UserName,
                        memory.Tier,
                        text,
                        source = PlainText.Shown(memory.Source, 200),
                        confidence = Math.Clamp(memory.Confidence, 0, 1),
                        memory.Tainted,
                        proposed,
                        memory.ReplacementKey,
                        now,
                        expiresAt = now + GetLifetime(memory.Tier, proposed),
                    }
                );
                return Load(connection, id);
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
            connection =>
                connection
                    .Query<MemoryEntry>(
                        $"""
                        SELECT {EntryColumns} FROM memories WHERE {IsActive} AND (@tier IS NULL OR tier = @tier)
                        ORDER BY proposed DESC, at DESC, id DESC LIMIT @limit
                        """,
                        new
                        {
                            userName,
                            now = time.GetUtcNow(),
                            tier = (int?)tier,
                            limit,
                        }
                    )
                    .ToList(),
            cancellationToken
        );

    public Task<bool> ExistsAsync(string userName, long id, CancellationToken cancellationToken) =>
        db.ReadAsync(connection => FindActive(connection, userName, id) is not null, cancellationToken);

    /// <summary>Counts a user's memories by tier.</summary>
    public Task<IReadOnlyDictionary<MemoryTier, int>> CountAsync(
        string userName,
        CancellationToken cancellationToken
    ) =>
        db.ReadAsync<IReadOnlyDictionary<MemoryTier, int>>(
            connection =>
            {
                var counts = connection
                    .Query<int>($"SELECT tier FROM memories WHERE {IsActive}", new { userName, now = time.GetUtcNow() })
                    .CountBy(tier => (MemoryTier)tier)
                    .ToDictionary();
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
            connection =>
            {
                if (FindActive(connection, userName, id) is not { } memory)
                {
                    return null;
                }

                connection.Execute(
                    "UPDATE memories SET text = @text, vector = NULL, at = @now, confidence = 1 WHERE id = @id",
                    new
                    {
                        id,
                        text = ValidateText(text, memory.Tier),
                        now = time.GetUtcNow(),
                    }
                );
                return Accept(connection, id);
            },
            cancellationToken
        );

    /// <summary>Accepts a proposed memory. Returns false if the user has no memory with this ID.</summary>
    public Task<bool> AcceptAsync(string userName, long id, CancellationToken cancellationToken) =>
        db.WriteAsync(
            connection =>
            {
                if (FindActive(connection, userName, id) is null)
                {
                    return false;
                }

                Accept(connection, id);
                return true;
            },
            cancellationToken
        );

    /// <summary>Soft-deletes a memory. It can be restored for one day.</summary>
    public Task<bool> DeleteAsync(string userName, long id, CancellationToken cancellationToken) =>
        db.WriteAsync(
            connection =>
                connection.Execute(
                    $"UPDATE memories SET forgotten_at = @now WHERE id = @id AND {IsActive}",
                    new
                    {
                        id,
                        userName,
                        now = time.GetUtcNow(),
                    }
                ) > 0,
            cancellationToken
        );

    /// <summary>Restores a soft-deleted memory.</summary>
    public Task<bool> RestoreAsync(string userName, long id, CancellationToken cancellationToken) =>
        db.WriteAsync(
            connection =>
                connection.Execute(
                    "UPDATE memories SET forgotten_at = NULL WHERE id = @id AND person = @userName AND forgotten_at > @cutoff",
                    new
                    {
                        id,
                        userName,
                        cutoff = time.GetUtcNow() - RestoreWindow,
                    }
                ) > 0,
            cancellationToken
        );

    /// <summary>Permanently deletes all memories of a user and returns their count.</summary>
    public Task<int> ClearAsync(string userName, CancellationToken cancellationToken) =>
        db.WriteAsync(
            connection => connection.Execute("DELETE FROM memories WHERE person = @userName", new { userName }),
            cancellationToken
        );

    /// <summary>Deletes expired memories, and soft-deleted memories that can no longer be restored.</summary>
    public Task ExpireAsync(CancellationToken cancellationToken) =>
        db.WriteAsync(
            connection =>
            {
                var now = time.GetUtcNow();
                var cutoff = now - RestoreWindow;
                connection.Execute(
                    "DELETE FROM memories WHERE expires_at <= @now OR forgotten_at <= @cutoff",
                    new { now, cutoff }
                );
            },
            cancellationToken
        );

    /// <summary>Returns a user's accepted memories that are neither expired nor deleted.</summary>
    internal Task<IReadOnlyList<EmbeddedMemory>> GetAcceptedAsync(
        string userName,
        CancellationToken cancellationToken
    ) =>
        db.ReadAsync<IReadOnlyList<EmbeddedMemory>>(
            connection =>
            {
                // The counter is read before the rows, so that a change in between causes a reload instead of being
                // missed.
                var changes = connection.ExecuteScalar<long>("SELECT count FROM memory_changes");
                var now = time.GetUtcNow();
                if (_cache.TryGetValue(userName, out var cached) && cached.Changes == changes)
                {
                    return cached.Rows.FindAll(r => !(r.Memory.ExpiresAt <= now));
                }

                var rows = connection
                    .Query<EmbeddedMemoryRow>(
                        $"SELECT {EntryColumns}, vector FROM memories WHERE {IsActive} AND NOT proposed",
                        new { userName, now }
                    )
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
            connection => expressions.Select(expression => SearchIndex(connection, expression)).ToList(),
            cancellationToken
        );

    /// <summary>Returns rows that have no embedding yet.</summary>
    internal Task<IReadOnlyList<(long Id, string Text)>> GetWithoutEmbeddingAsync(
        int limit,
        CancellationToken cancellationToken
    ) =>
        db.ReadAsync<IReadOnlyList<(long, string)>>(
            connection =>
                connection
                    .Query<MemoryEntry>(
                        $"SELECT {EntryColumns} FROM memories WHERE vector IS NULL ORDER BY id LIMIT @limit",
                        new { limit }
                    )
                    .Select(memory => (memory.Id, memory.Text))
                    .ToList(),
            cancellationToken
        );

    /// <summary>Saves each embedding, unless the text of its row has changed in the meantime.</summary>
    internal Task SaveEmbeddingsAsync(
        IReadOnlyList<(long Id, string Text, float[] Vector)> rows,
        CancellationToken cancellationToken
    ) =>
        db.WriteAsync(
            connection =>
            {
                foreach (var (id, text, vector) in rows)
                {
                    var bytes = MemoryMarshal.AsBytes(vector.AsSpan()).ToArray();
                    connection.Execute(
                        "UPDATE memories SET vector = @bytes WHERE id = @id AND text = @text",
                        new
                        {
                            id,
                            text,
                            bytes = (object)bytes,
                        }
                    );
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

    private MemoryEntry? FindActive(SqliteConnection connection, string userName, long id) =>
        connection.QueryFirstOrDefault<MemoryEntry>(
            $"SELECT {EntryColumns} FROM memories WHERE id = @id AND {IsActive}",
            new
            {
                id,
                userName,
                now = time.GetUtcNow(),
            }
        );

    private static MemoryEntry? FindDuplicate(
        SqliteConnection connection,
        NewMemory memory,
        string text,
        DateTimeOffset now
    ) =>
        memory.Tier is MemoryTier.Semantic
            ? connection.QueryFirstOrDefault<MemoryEntry>(
                $"SELECT {EntryColumns} FROM memories WHERE {IsActive} AND tier = @Tier AND text COLLATE NOCASE = @text ORDER BY id",
                new
                {
                    userName = memory.UserName,
                    now,
                    memory.Tier,
                    text,
                }
            )
            : null;

    /// <summary>Returns the accepted memory. An accepted fact does not expire.</summary>
    private static MemoryEntry Accept(SqliteConnection connection, long id)
    {
        connection.Execute(
            "UPDATE memories SET proposed = 0, expires_at = iif(tier = @facts, NULL, expires_at) WHERE id = @id",
            new { id, facts = MemoryTier.Semantic }
        );
        return Load(connection, id);
    }

    // Facts are never evicted automatically. For entries that expire anyway, the oldest is evicted.
    private static void EnforceLimit(SqliteConnection connection, NewMemory memory, bool proposed, DateTimeOffset now)
    {
        var limit = proposed ? MaxProposed : MaxPerTier;
        var excess = connection
            .Query<long>(
                $"""
                SELECT id FROM memories WHERE {IsActive} AND tier = @Tier AND proposed = @proposed
                ORDER BY id DESC LIMIT -1 OFFSET @kept
                """,
                new
                {
                    userName = memory.UserName,
                    now,
                    memory.Tier,
                    proposed,
                    kept = limit - 1,
                }
            )
            .ToList();
        if (excess.Count > 0 && memory.Tier is MemoryTier.Semantic && !proposed)
        {
            throw new MemoryRefusedException(
                $"The limit of {MaxPerTier:N0} saved facts is reached. Delete some first."
            );
        }

        foreach (var id in excess)
        {
            connection.Execute("DELETE FROM memories WHERE id = @id", new { id });
        }
    }

    private static List<long> SearchIndex(SqliteConnection connection, string expression) =>
        connection
            .Query<long>("SELECT rowid FROM memory_words WHERE memory_words MATCH @expression", new { expression })
            .ToList();

    private static MemoryEntry Load(SqliteConnection connection, long id) =>
        connection.QuerySingle<MemoryEntry>($"SELECT {EntryColumns} FROM memories WHERE id = @id", new { id });

    private static EmbeddedMemory ToEmbeddedMemory(EmbeddedMemoryRow row) =>
        new(
            new(
                row.Id,
                row.Tier,
                row.Text,
                row.Source,
                row.Confidence,
                row.Tainted,
                row.Proposed,
                row.At,
                row.ExpiresAt
            ),
            row.Vector is null ? null : MemoryMarshal.Cast<byte, float>(row.Vector).ToArray()
        );
}

/// <summary>The columns of a <see cref="MemoryEntry"/>, and its embedding as 32-bit floats.</summary>
internal sealed record EmbeddedMemoryRow(
    long Id,
    MemoryTier Tier,
    string Text,
    string Source,
    double Confidence,
    bool Tainted,
    bool Proposed,
    DateTimeOffset At,
    DateTimeOffset? ExpiresAt,
    byte[]? Vector
);

/// <summary>A memory with its embedding, which is null until it has been computed.</summary>
internal sealed record EmbeddedMemory(MemoryEntry Memory, float[]? Embedding);
