using System.Threading.Channels;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Platform.Core;
using Microsoft.Extensions.AI;

namespace Jarvis.Assistant.Chat;

/// <summary>
/// Keeps long conversations within the context window. Summarizes in the background after an answer, and before an
/// answer only if the history would not fit.
/// </summary>
internal sealed partial class ConversationSummarizer(
    ConversationStore conversationStore,
    SystemPromptBuilder prompt,
    ToolDeclarations declarations,
    FileHistoryFilter files,
    ILogger<ConversationSummarizer> log,
    OutboundTransport transport,
    WorkerSupervisor supervisor
) : Worker(supervisor, "conversation summaries")
{
    private const double BackgroundThreshold = 0.7;
    private const int MaxQueued = 100;

    /// <summary>A job that is dropped because the queue is full is queued again after the next answer.</summary>
    private readonly Channel<SummaryJob> _queue = Channel.CreateBounded<SummaryJob>(
        new BoundedChannelOptions(MaxQueued) { FullMode = BoundedChannelFullMode.DropWrite, SingleReader = true }
    );

    private sealed record SummaryJob(
        string UserName,
        string Id,
        ModelCard Card,
        ProviderCandidate? Summarizer,
        string? Memory
    );

    /// <summary>Returns the summary to send with this history.</summary>
    public Task<ConversationSummary?> GetSummaryAsync(
        ProviderSelection selection,
        ProviderCandidate? summarizer,
        string? memory,
        ConversationHistory stored,
        IReadOnlyList<ChatMessage> history,
        string id,
        CancellationToken cancellationToken
    ) =>
        FindModelCard(selection) is { } card
            ? SummarizeAsync(
                new("", id, card, summarizer, memory),
                stored,
                history,
                isUserWaiting: true,
                cancellationToken
            )
            : Task.FromResult(stored.Summary is { } text ? new ConversationSummary(0, text) : null);

    /// <summary>Queues a background summary after a turn for which a model was available.</summary>
    public void QueueIfLong(
        ProviderSelection selection,
        ProviderCandidate? summarizer,
        string? memory,
        IReadOnlyList<ChatMessage> history,
        string userName,
        string id
    )
    {
        // Most conversations are short, so avoid reloading them just to find that out.
        if (
            FindModelCard(selection) is { } card
            && history.Sum(ContextBudget.EstimateTokens) > ContextBudget.GetMinHistoryTokens(card) * BackgroundThreshold
        )
        {
            _queue.Writer.TryWrite(new(userName, id, card, summarizer, memory));
        }
    }

    protected override async Task WorkAsync(CancellationToken stoppingToken)
    {
        await foreach (var job in _queue.Reader.ReadAllAsync(stoppingToken))
        {
            try
            {
                if (await conversationStore.GetHistoryAsync(job.UserName, job.Id, stoppingToken) is { } stored)
                {
                    await SummarizeAsync(job, stored, stored.History, isUserWaiting: false, stoppingToken);
                }
            }
            // A conversation that fails here is summarized before its next answer if necessary.
            catch (Exception e) when (!stoppingToken.IsCancellationRequested)
            {
                LogFailed(e.Message);
            }
        }
    }

    private async Task<ConversationSummary?> SummarizeAsync(
        SummaryJob job,
        ConversationHistory stored,
        IReadOnlyList<ChatMessage> history,
        bool isUserWaiting,
        CancellationToken cancellationToken
    )
    {
        var previous = stored.Summary is { } text ? new ConversationSummary(0, text) : null;
        var budget = ContextBudget.GetHistoryTokens(
            job.Card,
            prompt.Build(job.Memory, previous?.Text),
            declarations.GetForModel(job.Card)
        );
        var isWithheld =
            files.LacksConsent(job.Summarizer, job.Id) && files.MayQuoteFiles(history, files.HasEarlierFiles(stored));
        var summary = await SummaryBuilder.UpdateAsync(
            isWithheld ? null : job.Summarizer,
            previous,
            ContextBudget.TruncateResults(history, job.Card, budget),
            budget,
            isUserWaiting ? 1 : BackgroundThreshold,
            transport.TimeoutClock,
            cancellationToken
        );
        if (summary is null || summary.MessageCount == 0)
        {
            return summary;
        }

        // Find the last line that the summary covers completely.
        var line = 0;
        var count = 0;
        foreach (var historyLine in stored.Lines)
        {
            if ((count += historyLine.Messages.Count) > summary.MessageCount)
            {
                break;
            }

            line = historyLine.Number;
        }

        // The last question can still be edited, so it must not be stored in the summary.
        if (!isUserWaiting && line >= stored.Lines.LastOrDefault(l => l.Role is "user")?.Number)
        {
            return summary;
        }

        if (line > 0)
        {
            await conversationStore.SaveSummaryAsync(job.Id, line, summary.Text, cancellationToken);
        }

        return summary;
    }

    private static ModelCard? FindModelCard(ProviderSelection selection) =>
        selection.Candidates.Select(s => s.Card).FirstOrDefault(c => c is not null);

    [LoggerMessage(Level = LogLevel.Warning, Message = "Cannot summarize a long conversation: {Reason}")]
    private partial void LogFailed(string reason);
}
