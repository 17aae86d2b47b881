using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;

namespace Jarvis.Integrations.Notifications;

/// <summary>Notifies the administrators and the user that a single sign-on account must sign in again.</summary>
internal sealed class SignInDeadlineNotifier() : EventNotifier(SignInDeadlineWorker.EventFamily)
{
    public override Notification? Create(EventRow row) =>
        CreateIfProblem(row, DashboardLinks.Overview) is { } notification
            ? notification with
            {
                Owner = row.Event.Actor,
            }
            : null;
}
