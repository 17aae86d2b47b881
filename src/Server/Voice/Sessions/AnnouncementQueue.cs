using System.Threading.Channels;
using Jarvis.Assistant.Chat;
using Jarvis.Integrations.Notifications;

namespace Jarvis.Server.Voice;

/// <summary>Holds alerts and the results of background tool calls until a voice session can speak them.</summary>
internal sealed class AnnouncementQueue(VoiceOutput output, ApprovalPrompter prompter, TimeProvider time)
{
    private const int MaxQueuedAlerts = 50;
    private const int MaxQueuedOutcomes = 5;

    /// <summary>Alerts that arrive within this delay are spoken together.</summary>
    private static readonly TimeSpan BatchDelay = TimeSpan.FromMilliseconds(500);
    private readonly Channel<Notification> _alerts = Channel.CreateBounded<Notification>(
        new BoundedChannelOptions(MaxQueuedAlerts) { FullMode = BoundedChannelFullMode.DropOldest }
    );
    private readonly Channel<ChatAnnouncement> _outcomes = Channel.CreateBounded<ChatAnnouncement>(
        new BoundedChannelOptions(MaxQueuedOutcomes) { FullMode = BoundedChannelFullMode.DropOldest }
    );

    public bool IsEmpty => _alerts.Reader.Count + _outcomes.Reader.Count == 0;

    public bool TryAddAlert(Notification notification) => _alerts.Writer.TryWrite(notification);

    public bool TryAddOutcome(ChatAnnouncement outcome) => _outcomes.Writer.TryWrite(outcome);

    /// <summary>Waits at least <paramref name="minDelay"/>, then speaks everything in the queue.</summary>
    public async Task SpeakAsync(TimeSpan minDelay, CancellationToken cancellationToken)
    {
        await Task.Delay(minDelay > BatchDelay ? minDelay : BatchDelay, time, cancellationToken);
        List<Notification> alerts = [];
        while (_alerts.Reader.TryRead(out var alert))
        {
            alerts.Add(alert);
        }

        List<string> sentences = [.. SpokenAlerts.ToSentences(alerts)];
        List<string> approvalIds = [];
        while (_outcomes.Reader.TryRead(out var outcome))
        {
            sentences.AddRange(SentenceSplitter.Split(outcome.Text));
            approvalIds.AddRange(outcome.ApprovalIds);
        }

        var startedAt = time.GetUtcNow();
        var duration = await output.SpeakAsync(
            AppendPrompt(sentences, approvalIds).ToAsyncEnumerable(),
            cancellationToken
        );
        prompter.OnSpoken(startedAt, duration);
        // Anything that arrives during playback waits until it ends, and is then spoken as one batch.
        await Task.Delay(duration, time, cancellationToken);
    }

    // An iterator, because the prompt opens the follow-up window only once speech has begun.
    private IEnumerable<string> AppendPrompt(List<string> sentences, List<string> approvalIds)
    {
        foreach (var sentence in sentences)
        {
            yield return sentence;
        }

        if (prompter.Prompt(approvalIds) is { } prompt)
        {
            yield return prompt;
        }
    }
}
