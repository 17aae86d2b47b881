using Jarvis.Integrations.LanguageModels;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using AmbientScope = Jarvis.Safety.AmbientScope;

namespace Jarvis.Assistant.Chat;

/// <summary>
/// Saves resolved incidents as memories for every recent chat user, so that the assistant can recall them for similar
/// questions.
/// </summary>
internal sealed class IncidentMemoryWorker(
    EventLog events,
    ConversationStore conversationStore,
    MemoryStore memoryStore,
    ICallerResolver callerResolver,
    TimeProvider time,
    WorkerSupervisor supervisor
) : EventConsumer(events, supervisor, "incident memories")
{
    /// <summary>The source that is shown for these memories.</summary>
    internal const string Source = "An incident";

    private static readonly TimeSpan ActiveUserWindow = TimeSpan.FromDays(30);

    protected override Task HandleAsync(EventRow row, CancellationToken cancellationToken) =>
        row.Event.Type is "incident.resolved" ? RecordAsync(row.Event, cancellationToken) : Task.CompletedTask;

    /// <summary>Records the problem and its resolution.</summary>
    private async Task RecordAsync(NewEvent resolved, CancellationToken cancellationToken)
    {
        var opened = (
            await Events.ReadAsync(
                new()
                {
                    Type = "incident.opened",
                    Correlation = resolved.Correlation,
                    Limit = 1,
                },
                cancellationToken
            )
        ).Items;
        if (opened is not [var openedEvent, ..] || resolved.Correlation is null)
        {
            return;
        }

        var text = MemoryStore.Sanitize(
            $"{openedEvent.Event.Summary.TrimEnd('.')}. {resolved.Summary}",
            MemoryTier.Episodic
        );
        foreach (
            var userName in await conversationStore.GetActiveUsersAsync(
                time.GetUtcNow() - ActiveUserWindow,
                cancellationToken
            )
        )
        {
            var user = await callerResolver.ResolveByNameAsync(userName, cancellationToken);
            using var scope = AmbientScope.Enter(user?.Access);
            if (user is null || !Events.Visibility.CanSee(resolved.Cluster, resolved.Target))
            {
                continue;
            }

            await memoryStore.AddAsync(
                new(userName, MemoryTier.Episodic, text, Source)
                {
                    ReplacementKey = resolved.Correlation,
                    Tainted = NamesApp(resolved),
                },
                cancellationToken
            );
        }
    }

    /// <summary>The summaries of such an incident hold a name that a guest chose.</summary>
    private static bool NamesApp(NewEvent resolved) =>
        resolved.Data?.ReadString("kind")?.StartsWith("app-", StringComparison.Ordinal) is true;
}
