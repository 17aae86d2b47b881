using Jarvis.Platform.Core;
using Microsoft.Data.Sqlite;

namespace Jarvis.Integrations.Notifications;

/// <summary>
/// Compares a notification with the earlier ones in its thread and queues it in the outbox. Each thread has one
/// message, which is updated while it is pending and, if the channel supports it, after it was sent.
/// </summary>
internal sealed class NotificationAggregator(
    SqliteConnection connection,
    NotificationSettings settings,
    IReadOnlyList<KeyValuePair<long, MessageUpdateMode>> channels,
    Func<Notification, IReadOnlyList<string>> getTags,
    Func<string, bool> isCluster,
    DateTimeOffset now
)
{
    private const int MaxRemindersPerRun = 100;
    private static readonly TimeSpan NoReminderInterval = TimeSpan.FromDays(3650);

    /// <summary>How long a message that cannot be edited may wait for the result of a running fix.</summary>
    [Limit("Time for which an e-mail waits for a running fix")]
    private static readonly TimeSpan MaxHold = TimeSpan.FromMinutes(5);

    /// <summary>How long the first push or webhook call of a problem waits for its cause and fix.</summary>
    [Limit("Time for which a push or webhook waits for the cause and the fix")]
    private const int PushHoldSeconds = 10;

    /// <summary>How long the push of a problem that has returned waits for its fix, unless an operator is needed.</summary>
    [Limit("Time for which the push about a returning problem waits for the outcome")]
    private const int ReturnedPushHoldSeconds = 60;

    /// <summary>How long a problem that has returned must stay resolved before a push says so.</summary>
    [Limit("Time without another return before a returning problem is pushed as resolved")]
    private static readonly TimeSpan ReturnedResolutionHold = TimeSpan.FromMinutes(10);

    /// <summary>How long after a message a proposed fix or a call for an operator updates it without alerting again.</summary>
    private static readonly TimeSpan FollowUpWindow = TimeSpan.FromMinutes(5);

    /// <summary>The new or more severe notifications, which voice clients speak immediately or not at all.</summary>
    public List<Notification> ToSpeak { get; } = [];

    /// <summary>The channels of users who see no whole cluster. Needed for a <see cref="Notification.IsGroupMember"/>.</summary>
    public IReadOnlyCollection<long> ScopedChannels { get; set; } = [];

    private TimeSpan ReminderInterval =>
        settings.ReminderHours > 0 ? TimeSpan.FromHours(settings.ReminderHours) : NoReminderInterval;

    public void Add(Notification update)
    {
        var row = ThreadTable.Find(connection, update.Thread);
        var previous = row is null ? null : Notification.FromJson(row.NotificationJson);
        if (update.IsGroupMember)
        {
            AddGroupMember(update, hasThread: previous is not null);
        }

        if (ThreadParts.Combine(previous, update, now) is not { } notification)
        {
            return;
        }

        if (notification.Part is not null && previous is not null && (previous.IsResolved || previous.HasReturned))
        {
            // The cause was news the first time.
            notification = notification with
            {
                HasReturned = true,
                IsNews = notification.IsNews && notification.Urgent,
            };
        }

        if (update is { IsDependent: true, IsResolved: false })
        {
            SaveThread(notification, null);
            return;
        }

        var isFirst = previous is null or { IsResolved: true };
        if (isFirst && notification.IsResolved && previous is not null)
        {
            return;
        }

        if (notification.IsResolved && previous?.Severity > notification.Severity)
        {
            notification = notification with { Severity = previous.Severity };
        }

        if (notification.Kind is NotificationKind.Approval)
        {
            notification = CompleteApproval(notification, previous);
        }

        var isSilenced = notification.SilencedUntil > now;
        var isWorse = isFirst || notification.Severity > previous!.Severity;
        var mustAlert = isWorse || previous!.SilencedUntil > now;
        var canAlert = !isSilenced && !notification.IsResolved && !update.IsReportedElsewhere;
        var shouldAlert = canAlert && (mustAlert || notification.Urgent);
        var isFollowUp =
            !mustAlert
            && !notification.IsAfterFix
            && !previous!.WasReminded
            && (now - row!.NotifiedAt).Duration() < FollowUpWindow;
        if (!isFirst && notification.Title != previous!.Title)
        {
            notification = notification with { IsNews = true };
        }
        // Backdate a silenced thread, so that its reminder is due when the silence ends.
        if (isSilenced)
        {
            SaveThread(notification, notification.SilencedUntil - ReminderInterval);
        }
        else
        {
            SaveThread(notification, shouldAlert || isFirst ? now : null);
            Enqueue(notification, shouldAlert, isFollowUp);
        }

        if (
            shouldAlert
            && isWorse
            && NotificationRouter.ShouldSpeak(settings, notification, getTags(notification), now)
        )
        {
            ToSpeak.Add(notification);
        }
    }

    /// <summary>Queues reminders for open problems that have not been acknowledged.</summary>
    public void AddReminders()
    {
        // Only a silence puts a thread in the future. Otherwise the clock was set back, and the interval starts again.
        var ahead = ThreadTable.ListOpenNotifiedAfter(connection, now);
        foreach (var notification in ahead.Where(n => !(n.SilencedUntil > now)))
        {
            SaveThread(notification, now);
        }

        var due = ThreadTable.ListOpenNotifiedUntil(connection, now - ReminderInterval, MaxRemindersPerRun);
        foreach (var notification in due.Where(n => !(n.SilencedUntil > now)))
        {
            SaveThread(notification with { WasReminded = true }, now);
            Enqueue(notification with { Title = $"Still open: {notification.Title}" }, shouldAlert: true);
        }
    }

    /// <summary>Queues a standalone message for one channel, bypassing the routes.</summary>
    public void Enqueue(Notification notification, long channel) =>
        Insert(notification, new([channel], null), shouldAlert: true, now);

    private static Notification CompleteApproval(Notification notification, Notification? request)
    {
        // The decision replaces the request's message, which must still say what was requested.
        if (notification.IsResolved && request is not null)
        {
            return request with { Text = notification.Title, At = notification.At, IsResolved = true };
        }

        return notification.ExpiresAt is { } expiry
            ? notification with
            {
                Text = $"{notification.Text}\nExpires at {Timestamps.Format(expiry)}.",
            }
            : notification;
    }

    private void AddGroupMember(Notification member, bool hasThread)
    {
        var covered = GetPaths(member, []).Where(path => !ScopedChannels.Contains(path.Channels[0])).ToList();
        if (hasThread && !member.IsResolved)
        {
            // The guest was reported alone just before the others stopped.
            foreach (var path in covered.Where(path => !WasSent(member.Thread, path.Key)))
            {
                if (FindPending(member.Thread, path.Key) is { } pending)
                {
                    Drop(pending, "The message about all stopped guests includes this one.");
                }
            }
        }
        else if (!hasThread)
        {
            var paths = GetPaths(member, getTags(member))
                .ExceptBy(covered.Select(path => path.Channels[0]), path => path.Channels[0])
                .Select(path =>
                    ScopedChannels.Contains(path.Channels[0]) ? path with { Channels = [path.Channels[0]] } : path
                );
            if (member.SilencedUntil is { } until && until > now)
            {
                EnqueueAfterSilence(member, paths, until);
            }
            else
            {
                Enqueue(member, paths, shouldAlert: member.IsNews, isFollowUp: false);
            }
        }
    }

    /// <summary>A member has no thread, and so no reminder that would report it when its silence ends.</summary>
    private void EnqueueAfterSilence(Notification member, IEnumerable<DeliveryPath> paths, DateTimeOffset until)
    {
        foreach (var path in paths)
        {
            if (member.IsNews && until < now + NoReminderInterval)
            {
                Insert(member, path, shouldAlert: true, path.QuietUntil > until ? path.QuietUntil.Value : until);
            }
            else if (member.IsResolved && FindPending(member.Thread, path.Key) is { } pending)
            {
                Drop(pending, "The problem ended while it was silenced.");
            }
        }
    }

    private IReadOnlyList<DeliveryPath> GetPaths(Notification notification, IReadOnlyList<string> tags) =>
        NotificationRouter.GetPaths(settings, [.. channels.Select(c => c.Key)], notification, tags, now, isCluster);

    private void Enqueue(Notification thread, bool shouldAlert, bool isFollowUp = false) =>
        Enqueue(thread with { Parts = null }, GetPaths(thread, getTags(thread)), shouldAlert, isFollowUp);

    private void Enqueue(Notification notification, IEnumerable<DeliveryPath> paths, bool shouldAlert, bool isFollowUp)
    {
        foreach (var path in paths)
        {
            // A message that is delayed by quiet hours states when the event occurred.
            var message = path.QuietUntil is null
                ? notification
                : notification with
                {
                    Text = $"{notification.Text}\nOccurred at {Timestamps.Format(notification.At)}.",
                };
            var updateMode = channels.First(c => c.Key == path.Channels[0]).Value;
            var isDecided = notification is { Kind: NotificationKind.Approval, IsResolved: true };
            var heldUntil = now + GetHold(notification, updateMode);
            var skipsHold = notification.Urgent && !notification.IsGrowing;
            var canChange = updateMode is MessageUpdateMode.Live or MessageUpdateMode.Replaced;

            // Where a message cannot be changed, only a fix to approve is worth a second one so soon.
            var isUpdate =
                isFollowUp && (canChange || !notification.AwaitsApproval) && WasSent(notification.Thread, path.Key);
            if (FindPending(notification.Thread, path.Key) is { } pending)
            {
                if (isDecided)
                {
                    Drop(pending, "The request was approved or denied before this message was sent.");
                }
                else if (
                    notification.IsBeingFixed
                    && updateMode is MessageUpdateMode.Immutable
                    && settings.GroupSeconds > 0
                )
                {
                    DelayPending(pending, notification);
                }
                else
                {
                    var due = notification.IsResolved || skipsHold ? now : now.AddSeconds(settings.GroupSeconds);
                    UpdatePending(pending, message, shouldAlert && !isUpdate, path.QuietUntil ?? heldUntil ?? due);
                }
            }
            else if (shouldAlert && !isUpdate)
            {
                // Approvals are delayed, because the requester often approves a moment later.
                var isDelayed =
                    notification.Kind is NotificationKind.Approval
                    || notification.Kind is NotificationKind.Problem or NotificationKind.Visitor
                        && updateMode is MessageUpdateMode.Immutable
                        && !skipsHold;
                var due = isDelayed ? now.AddSeconds(settings.GroupSeconds) : heldUntil ?? now;
                Insert(message, path, shouldAlert, path.QuietUntil > due ? path.QuietUntil.Value : due);
            }
            else if (
                (
                    updateMode is MessageUpdateMode.Live
                    || (notification.IsResolved && (!isDecided || updateMode is MessageUpdateMode.Stream))
                    || (canChange && heldUntil is not null && notification.IsNews)
                ) && WasSent(notification.Thread, path.Key)
            )
            {
                Insert(message, path, shouldAlert: false, path.QuietUntil ?? heldUntil ?? now);
            }
        }
    }

    /// <summary>
    /// Returns how long the message of a problem waits for its cause and fix, or null if the channel has no such wait.
    /// A problem that comes and goes gets one push for each return, with its fix or its outcome.
    /// </summary>
    private TimeSpan? GetHold(Notification notification, MessageUpdateMode updateMode)
    {
        if (notification.Part is null || updateMode is not (MessageUpdateMode.Replaced or MessageUpdateMode.Stream))
        {
            return null;
        }

        var isReturningPush = notification.HasReturned && updateMode is MessageUpdateMode.Replaced;
        if (notification.IsResolved)
        {
            return isReturningPush ? ReturnedResolutionHold : null;
        }

        var canWait = isReturningPush && !notification.Urgent;
        return TimeSpan.FromSeconds(
            Math.Min(canWait ? ReturnedPushHoldSeconds : PushHoldSeconds, settings.GroupSeconds)
        );
    }

    private void Insert(Notification notification, DeliveryPath path, bool shouldAlert, DateTimeOffset due) =>
        DeliveryTable.Insert(connection, notification, path, shouldAlert, now, due);

    // A delivery that has already failed keeps its retry backoff.
    private void UpdatePending(DeliveryRow pending, Notification notification, bool shouldAlert, DateTimeOffset due)
    {
        var dueAt = pending.Attempts == 0 && due < pending.DueAt ? due : pending.DueAt;
        SavePending(pending with { ShouldAlert = pending.ShouldAlert || shouldAlert, DueAt = dueAt }, notification);
    }

    private void DelayPending(DeliveryRow pending, Notification notification)
    {
        var latest = pending.CreatedAt + MaxHold;
        var dueAt = pending.Attempts == 0 && pending.DueAt < latest ? latest : pending.DueAt;
        SavePending(pending with { DueAt = dueAt }, notification);
    }

    private void SavePending(DeliveryRow pending, Notification notification) =>
        DeliveryTable.Update(
            connection,
            pending with
            {
                NotificationJson = notification.ToJson(),
                Severity = (int)notification.Severity,
            }
        );

    private void Drop(DeliveryRow pending, string reason) =>
        DeliveryTable.Update(connection, pending.Drop(now, reason));

    private void SaveThread(Notification notification, DateTimeOffset? notifiedAt) =>
        ThreadTable.Save(connection, notification, notifiedAt, now);

    private DeliveryRow? FindPending(string thread, string path) => DeliveryTable.FindWaiting(connection, thread, path);

    private bool WasSent(string thread, string path) => DeliveryTable.WasSent(connection, thread, path);
}
