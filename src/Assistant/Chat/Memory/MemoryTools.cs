using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Assistant.Chat;

/// <summary>
/// Tools for the long-term memory of the calling user. They cannot reach the memories of other users.
/// </summary>
internal sealed class MemoryTools(
    MemoryStore memoryStore,
    MemorySearch memorySearch,
    MemoryPrivacyFilter privacyFilter,
    EmbeddingService embeddings,
    LiveClusters clusters,
    TimeProvider clock
)
{
    private const int MaxResults = 10;

    [Tool(Tier.Yellow, Outside = false, Scope = ScopeAccess.AnyScope), ClusterWide]
    [Description(
        "Remembers a fact or preference of the user, as one plain sentence. "
            + "Anything the user did not say themselves becomes a proposal for them to accept. "
            + "Never for passwords, keys or tokens."
    )]
    [Examples(
        "remember that {guest} is my DNS server",
        "note that the UPS is in the basement",
        "keep in mind that I prefer backups at night",
        "make a note of this",
        "don't forget that {node} has the GPU",
        "save this fact for later"
    )]
    [ReadBack("the stored memory")]
    [Title("Save a memory")]
    [Phrase("{own}remember “{text:sentence}”", "save a memory")]
    [Traits(ToolTraits.Foreground | ToolTraits.NotSchedulable | ToolTraits.Personal)]
    [OfferedTo(Audiences.SmallChat)]
    public Planned<RememberResult> Remember(
        [Length(1, MemoryStore.MaxTextLength)] string text,
        [Description("semantic: permanent; episodic: an event, kept for a month")]
            StorableMemoryTier tier = StorableMemoryTier.Semantic
    )
    {
        var plan = new Plan
        {
            Summary = $"Remember: {text}",
            Headline = "Remember",
            Undo = "delete the memory",
        };
        return new(plan, (run, cancellationToken) => SaveAsync(text, tier, run, cancellationToken));
    }

    [
        Tool(Tier.Green, Scope = ScopeAccess.AnyScope),
        Description(
            "Searches what is remembered about the user: facts, preferences, past actions and "
                + "conversations. Best match first, with date and ID. Search for 'everything' to list the newest."
        )
    ]
    [Examples(
        "what do you remember about {name}",
        "what did I tell you earlier about my setup",
        "what do you know about me",
        "search your memory",
        "did we talk about this before",
        "show my saved notes and preferences",
        "what did I ask you to remember"
    )]
    [Title("Memories")]
    [Headline("{items#memory/memories} found.", "No memories about that.")]
    [ShowTable("items", "Memory: text | Saved: at | Number: id")]
    public async Task<Rows<MemoryRow>> RecallAsync(
        [Length(1, 500)] string query,
        ToolRun run,
        CancellationToken cancellationToken = default
    )
    {
        var withheld = await privacyFilter.GetWithheldIdsAsync(GetUser(run), [run.Turn.Provider], cancellationToken);
        var limit = MaxResults + withheld.Count;
        if (query is "everything")
        {
            return ToRows(await memoryStore.ListAsync(GetUser(run), null, limit, cancellationToken), withheld);
        }

        var names = clusters
            .All.SelectMany(c =>
                c.Current.View.Guests.Select(g => g.Name).Concat(c.Current.View.Nodes.Select(n => n.Name))
            )
            .Where(n => query.Contains(n, StringComparison.OrdinalIgnoreCase))
            .ToHashSet(StringComparer.OrdinalIgnoreCase);
        var matches = await memorySearch.FindAsync(GetUser(run), query, names, limit, cancellationToken);
        var rows = ToRows(matches.Where(f => f.IsRelevant).Select(f => f.Memory), withheld);
        return embeddings.IsServerFailing
            ? rows with
            {
                Unread = [new("the embedding server", "It is unavailable, so only keywords were searched.")],
            }
            : rows;
    }

    [Tool(Tier.Yellow, Outside = false, Scope = ScopeAccess.AnyScope), ClusterWide]
    [Description("Forgets the memory with an ID from recall. With undo, restores it within a day.")]
    [Examples(
        "forget what I told you about {name}",
        "delete that memory",
        "erase what you remember about my NAS",
        "remove that fact from your memory",
        "stop remembering that"
    )]
    [ReadBack("the stored memory")]
    [Title("Delete or restore a memory")]
    [Phrase(
        "{own}{undo=true}restore memory {id}",
        "{own}delete memory {id}",
        "{undo=true}restore a memory",
        "delete a memory"
    )]
    [Traits(ToolTraits.Foreground | ToolTraits.NotSchedulable | ToolTraits.Personal)]
    public Planned<ForgetResult> Forget([Range(1, long.MaxValue)] long id, bool undo = false)
    {
        var plan = new Plan
        {
            Summary = undo ? $"Restore memory {id}." : $"Forget memory {id}.",
            Undo = undo ? "delete the memory again" : "restore the memory within a day",
        };
        return new(plan, (run, cancellationToken) => DeleteOrRestoreAsync(id, undo, run, cancellationToken));
    }

    private async Task<RememberResult> SaveAsync(
        string text,
        StorableMemoryTier tier,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var isFromUser =
            run.Caller is Caller.Operator || run.Caller is Caller.Model && IsVerbatimIn(run.Turn.Said, text);
        var source = run.Caller switch
        {
            _ when isFromUser => "You said so",
            Caller.Model => "Gathered from a conversation",
            _ => $"Written by {run.Caller.Actor}",
        };
        var entry = await memoryStore.AddAsync(
            new(
                GetUser(run),
                tier is StorableMemoryTier.Episodic ? MemoryTier.Episodic : MemoryTier.Semantic,
                text,
                source
            )
            {
                // An API client's text may come from anywhere, and a model's from anything that it has read.
                Confidence = isFromUser ? 1 : 0.6,
                Proposed = !isFromUser && !run.IsApprovedByUser,
                Tainted = !isFromUser && (run.Turn.Tainted || run.Caller is not Caller.Model),
            },
            cancellationToken
        );
        await VerifyStoredAsync(run, entry.Id, expected: true);
        return new(entry.Id, entry.Proposed, entry.ExpiresAt);
    }

    private async Task<ForgetResult> DeleteOrRestoreAsync(
        long id,
        bool undo,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var succeeded = undo
            ? await memoryStore.RestoreAsync(GetUser(run), id, cancellationToken)
            : await memoryStore.DeleteAsync(GetUser(run), id, cancellationToken);
        if (!succeeded)
        {
            throw new ReadFailedException(
                undo ? $"No memory with the ID {id} was deleted within the last day." : $"No memory has the ID {id}."
            );
        }

        await VerifyStoredAsync(run, id, expected: undo);
        return new(id, undo ? null : clock.GetUtcNow() + MemoryStore.RestoreWindow);
    }

    private Task<Verification> VerifyStoredAsync(ToolRun run, long id, bool expected) =>
        run.VerifyAsync(async token =>
        {
            var isStored = await memoryStore.ExistsAsync(GetUser(run), id, token);
            return Verification.FromRead(
                isStored == expected,
                isStored ? "the memory is stored" : "the memory is gone"
            );
        });

    private static Rows<MemoryRow> ToRows(IEnumerable<MemoryEntry> entries, HashSet<long> withheld) =>
        new(
            [
                .. entries
                    .Where(m => !m.Proposed && !withheld.Contains(m.Id))
                    .Take(MaxResults)
                    .Select(m => new MemoryRow(m.Id, m.Text, m.At, m.Tier.ToString().ToLowerInvariant(), m.Source)),
            ],
            0,
            []
        );

    private static string GetUser(ToolRun run) =>
        run.Caller.Person ?? throw new ReadFailedException("Only user accounts have memories.");

    // Text that appears verbatim in the user's message is trusted, even if untrusted text was read earlier.
    private static bool IsVerbatimIn(string? message, string text) =>
        message?.Contains(text.Trim().TrimEnd('.'), StringComparison.OrdinalIgnoreCase) is true;
}

public enum StorableMemoryTier
{
    Semantic,
    Episodic,
}

/// <summary>The stored memory. If <c>Proposed</c> is set, the user still has to accept it.</summary>
public sealed record RememberResult([Unit(UnitKind.Identifier)] long Id, bool Proposed, DateTimeOffset? ExpiresAt);

public sealed record MemoryRow(
    [Unit(UnitKind.Identifier)] long Id,
    string Text,
    DateTimeOffset At,
    string Tier,
    string Source
);

public sealed record ForgetResult([Unit(UnitKind.Identifier)] long Id, DateTimeOffset? UndoUntil);
