using System.Threading.Channels;
using Jarvis.Integrations.Notifications;
using Jarvis.Platform.Core;

namespace Jarvis.Assistant.Chat;

/// <summary>
/// Delivers the stored reports, one at a time and at least once: a server stop in between causes a duplicate, not a loss.
/// It has no timer. A report can wait for a model, which the checks must not.
/// </summary>
internal sealed class StandingReportWorker(
    StandingRequestStore store,
    StandingQuestionRunner questions,
    ConversationStore conversations,
    ChatAnnouncer announcer,
    PersonalMessagePublisher publisher,
    ICallerResolver callerResolver,
    TimeProvider time,
    WorkerSupervisor supervisor
) : Worker(supervisor, "reports of standing requests")
{
    private readonly Channel<bool> _signals = Channel.CreateBounded<bool>(
        new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropWrite, SingleReader = true }
    );

    public void Signal() => _signals.Writer.TryWrite(true);

    protected override bool ActsForUsers => true;

    protected override async Task WorkAsync(CancellationToken stoppingToken)
    {
        while (await _signals.Reader.ReadAsync(stoppingToken))
        {
            var pending = (await store.ListAsync(stoppingToken)).Where(request => request.PendingReport is not null);
            foreach (var request in pending.OrderBy(request => request.Question is not null))
            {
                await RunStepAsync(token => DeliverAsync(request.Id, token), stoppingToken);
            }
        }
    }

    private async Task DeliverAsync(long id, CancellationToken cancellationToken)
    {
        // The request may have been cancelled while earlier reports were delivered.
        if (await store.FindAsync(id, cancellationToken) is not { PendingReport: { } report } request)
        {
            return;
        }

        var owner = await callerResolver.ResolveByNameAsync(request.UserName, cancellationToken);
        if (owner is null || (request.AccountId is { } account && account != owner.AccountId))
        {
            await store.RemoveAsync(id, cancellationToken);
            return;
        }

        var conversation = await GetConversationAsync(request, cancellationToken);
        if (request.Tainted)
        {
            await conversations.MarkTaintedAsync(conversation, cancellationToken);
        }

        await announcer.PostNoticeAsync(conversation, owner.User, report);
        var answer = request.Question is null
            ? ""
            : await questions.AnswerAsync(request, report, owner, conversation, cancellationToken);
        cancellationToken.ThrowIfCancellationRequested();
        var titleEnd = FindTitleEnd(report, request);
        var path = DashboardLinks.Conversation(conversation);
        var notification = StandingNotifications.Create(request, report[..titleEnd], path, time.GetUtcNow());
        await publisher.PublishAsync(
            notification with
            {
                Text = $"{report[titleEnd..]}\n{new MarkdownText((label, _) => label).ToPlainText(answer)}",
            },
            conversation,
            mayUseSharedChannels: owner.Access is null,
            cancellationToken
        );
        await store.CompleteReportAsync(id, CancellationToken.None);
    }

    /// <summary>Starts a conversation if the request has none, or if that was deleted.</summary>
    private async Task<string> GetConversationAsync(StandingRequest request, CancellationToken cancellationToken)
    {
        if (
            request.ConversationId is { } id
            && await conversations.GetOwnerAsync(id, cancellationToken) == request.UserName
        )
        {
            return id;
        }

        var created = await conversations.CreateAsync(request.UserName, request.Description, cancellationToken);
        await store.SetConversationAsync(request.Id, created, cancellationToken);
        return created;
    }

    /// <summary>The title is the first sentence. A period in the user's own text, as in "St. Louis", does not end it.</summary>
    internal static int FindTitleEnd(string report, StandingRequest request)
    {
        var quoted = request.Condition is null ? request.Question?.TrimEnd('.', '?') ?? "" : request.Description;
        var quoteStart = report.IndexOf(quoted, StringComparison.OrdinalIgnoreCase);
        var end = report.IndexOf(". ", quoteStart < 0 ? 0 : quoteStart + quoted.Length, StringComparison.Ordinal);
        return end > 0 ? end + 1 : report.Length;
    }
}
