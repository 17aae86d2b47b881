using Jarvis.Integrations.Notifications;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;

namespace Jarvis.Assistant.Investigation;

/// <summary>Reports the cause that a model suggests for an unknown journal error.</summary>
internal sealed class PatrolNotifier() : EventNotifier("patrol")
{
    public override Notification? Create(EventRow row) =>
        CreateIfProblem(row, DashboardLinks.Activity(row.Event.Cluster)) is { } notification
            ? notification with
            {
                Title = $"The journal of {row.Event.Node} repeats an unknown error.",
                Text = row.Event.Summary,
            }
            : null;
}
