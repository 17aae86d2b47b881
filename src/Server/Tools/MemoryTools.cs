using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using Jarvis.Safety;
using Jarvis.Server.Cluster;
using Jarvis.Server.Memory;

namespace Jarvis.Server.Tools;

/// <summary>Remembers for the person who is spoken with, and for nobody else.</summary>
internal sealed class MemoryTools(Memories memories, Recall recall, LiveClusters clusters, TimeProvider clock)
{
    private const int MostRecalled = 10;

    [Tool(Tier.Yellow, Outside = false, Plan = nameof(PlanRemember)), ClusterWide]
    [Description(
        "Remembers a fact or a preference of the operator's, in one plain sentence. What they did not say themselves is put before them as a proposal. Never for passwords, keys or tokens."
    )]
    public async Task<MemoryMade> RememberAsync(
        [Length(1, Memories.LongestText)] string text,
        ToolRun run,
        [Description("semantic: for ever; episodic: what happened, for a month")] KeptTier tier = KeptTier.Semantic,
        CancellationToken cancellationToken = default
    )
    {
        var own = run.Caller is Caller.Operator || run.Caller is Caller.Model && IsIn(run.Turn.Said, text);
        var made = await memories.AddAsync(
            new(
                PersonOf(run),
                tier is KeptTier.Episodic ? MemoryTier.Episodic : MemoryTier.Semantic,
                text,
                own ? "You said so"
                    : run.Caller is Caller.Model ? "Gathered from a conversation"
                    : $"Written by {run.Caller.Actor}"
            )
            {
                // A program's text may come from anywhere; a model's from whatever it has read.
                Confidence = own ? 1 : 0.6,
                Proposed = !own,
                Tainted = !own && (run.Turn.Tainted || run.Caller is not Caller.Model),
            },
            cancellationToken
        );
        return new(made.Id, made.Proposed, made.ExpiresAt);
    }

    [
        Tool(Tier.Green, Outside = true),
        Description(
            "What is remembered of the operator that has to do with something: facts, preferences, what was done, what was spoken of; the best first, each with its date and id. The query everything gives the newest."
        )
    ]
    public async Task<Rows<MemoryRow>> RecallAsync(
        [Length(1, 500)] string query,
        ToolRun run,
        CancellationToken cancellationToken = default
    )
    {
        if (query is "everything")
        {
            return Rows(await memories.ListAsync(PersonOf(run), null, MostRecalled, cancellationToken));
        }

        var names = clusters
            .All.SelectMany(c =>
                c.Current.View.Guests.Select(g => g.Name).Concat(c.Current.View.Nodes.Select(n => n.Name))
            )
            .Where(n => query.Contains(n, StringComparison.OrdinalIgnoreCase))
            .ToHashSet(StringComparer.OrdinalIgnoreCase);
        var found = await recall.FindAsync(PersonOf(run), query, names, MostRecalled, cancellationToken);
        return Rows(found.Where(f => f.Related).Select(f => f.Memory));
    }

    [Tool(Tier.Yellow, Outside = false, Plan = nameof(PlanForget)), ClusterWide]
    [Description("Forgets what is remembered under an id that recall gave; for a day undo takes it back.")]
    public async Task<MemoryForgotten> ForgetAsync(
        [Range(1, long.MaxValue)] long id,
        ToolRun run,
        bool undo = false,
        CancellationToken cancellationToken = default
    )
    {
        var done = undo
            ? await memories.RestoreAsync(PersonOf(run), id, cancellationToken)
            : await memories.ForgetAsync(PersonOf(run), id, cancellationToken);
        if (!done)
        {
            throw new ReadFailedException(
                undo
                    ? $"Nothing with the id {id} was forgotten within the last day."
                    : $"Nothing is remembered under the id {id}."
            );
        }

        return new(id, undo ? null : clock.GetUtcNow() + Memories.Undo);
    }

    private static Plan PlanRemember(string text) =>
        new() { Summary = $"Jarvis remembers: {text}", Undo = "forget it" };

    private static Plan PlanForget(long id, bool undo) =>
        new()
        {
            Summary = undo ? $"Jarvis has memory {id} back." : $"Jarvis forgets memory {id}.",
            Undo = undo ? "forget it again" : "have it back within a day",
        };

    private static Rows<MemoryRow> Rows(IEnumerable<Remembered> of) =>
        new(
            [
                .. of.Where(m => !m.Proposed)
                    .Select(m => new MemoryRow(m.Id, m.Text, m.At, m.Tier.ToString().ToLowerInvariant(), m.Source)),
            ],
            0,
            []
        );

    private static string PersonOf(ToolRun run) =>
        run.Caller.Person ?? throw new ReadFailedException("Only people have a memory here.");

    // What stands in the operator's own message word for word is theirs, whatever was read before.
    private static bool IsIn(string? said, string text) =>
        said?.Contains(text.Trim().TrimEnd('.'), StringComparison.OrdinalIgnoreCase) is true;
}

public enum KeptTier
{
    Semantic,
    Episodic,
}

/// <summary>It is remembered, or <c>Proposed</c> to the operator, who accepts it or not.</summary>
public sealed record MemoryMade(long Id, bool Proposed, DateTimeOffset? ExpiresAt);

public sealed record MemoryRow(long Id, string Text, DateTimeOffset At, string Tier, string Source);

public sealed record MemoryForgotten(long Id, DateTimeOffset? UndoUntil);
