using System.Runtime.CompilerServices;
using System.Text.RegularExpressions;
using Jarvis.Assistant.Chat;

namespace Jarvis.Server.Voice;

/// <summary>Transcribes the utterances of a voice session, sends them to the assistant and speaks the answers.</summary>
internal sealed partial class VoiceResponder(
    VoiceService service,
    VoiceUser user,
    VoiceOutput output,
    FollowUpWindow followUp,
    ApprovalPrompter prompter,
    CancellationToken closed
)
{
    /// <summary>Longer answers are cut short, because they are tiring to listen to.</summary>
    private const int MaxSpokenWords = 80;
    private ChatRun? _run;

    /// <summary>The number of the last cancelled capture, which may still be in transcription.</summary>
    private volatile int _lastCancelledCapture;

    /// <summary>The conversation of the latest answer; null if there is none.</summary>
    public string? Conversation => _run?.Session;

    /// <summary>Cancels the running answer and discards the utterances up to this capture.</summary>
    public void Cancel(int captureNumber)
    {
        _lastCancelledCapture = captureNumber;
        _run?.Cancel();
    }

    public async Task TranscribeAndAnswerAsync(
        SpeechCapture capture,
        int captureNumber,
        VoiceMode mode,
        CancellationToken speechToken
    )
    {
        var isAddressed = mode is VoiceMode.Push || followUp.Contains(capture.StartedAt);
        await output.SendAsync(new VoiceEvent.State(VoiceState.Transcribing));
        var hasWakePhrase = capture.PartialText.StartsWith(PhraseTemplates.WakePhrase, StringComparison.Ordinal);
        if (!isAddressed && !hasWakePhrase)
        {
            isAddressed = await service.DetectWakeWordAsync(capture, closed);
        }

        var result = await capture.FinishAsync(isAddressed || hasWakePhrase, closed);
        var text = WakePhrasePattern.Replace(result.Text, "");
        if (captureNumber <= _lastCancelledCapture || !isAddressed && text.Length == result.Text.Length)
        {
            return;
        }

        if (result.Confidence < SpeechCapture.MinConfidence)
        {
            await output.SendAsync(
                new VoiceEvent.Failed("NOT_UNDERSTOOD", "Jarvis could not understand that. Rephrase it or type it.")
            );
            return;
        }

        var transcript = result with { Text = text };
        await output.SendAsync(new VoiceEvent.Transcript(transcript));
        if (text.Length == 0)
        {
            followUp.Open(TimeSpan.Zero);
        }
        else
        {
            await AnswerAsync(transcript, captureNumber, speechToken);
        }
    }

    private async Task AnswerAsync(RecognitionResult transcript, int captureNumber, CancellationToken speechToken)
    {
        var text = transcript.Text;
        var interrupted = _run is { HasEnded: false } running && running.Cancel();
        if (_run is not null)
        {
            await _run.Completion.WaitAsync(closed);
        }

        if (
            captureNumber <= _lastCancelledCapture
            || StopPattern.IsMatch(text) && (interrupted || !DeclinePattern.IsMatch(text))
        )
        {
            return;
        }

        if (await service.Challenges.AnswerAsync(user.Caller, text, closed) is { } challengeReply)
        {
            await output.SpeakAsync(new[] { challengeReply }.ToAsyncEnumerable(), speechToken);
            return;
        }

        await output.SendAsync(new VoiceEvent.State(VoiceState.Thinking));
        var (run, refusal) = await service.AskAsync(user, transcript, closed);
        // A refused message must not detach the session from its conversation.
        _run = run ?? _run;
        if (captureNumber <= _lastCancelledCapture)
        {
            run?.Cancel();
        }

        if (run is null)
        {
            await output.SendAsync(new VoiceEvent.Failed(refusal!.Code, refusal.Detail));
            return;
        }

        await output.SendAsync(new VoiceEvent.Answering(run.Session, run.Id));
        var startedAt = service.Time.GetUtcNow();
        var duration = await output.SpeakAsync(run.Id, GetSpokenSentencesAsync(run, speechToken), speechToken);
        prompter.OnSpoken(startedAt, duration);
    }

    /// <summary>Returns the part of an answer that is spoken.</summary>
    private async IAsyncEnumerable<string> GetSpokenSentencesAsync(
        ChatRun run,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        var splitter = new SentenceSplitter(lowLatency: true);
        var words = 0;
        List<string> approvalIds = [];
        await foreach (var item in run.ReadAsync(0, cancellationToken))
        {
            if (item.Happened is TurnEvent.ApprovalNeeded needed)
            {
                approvalIds.Add(needed.ApprovalId);
            }

            if (item.Happened is TurnEvent.Proposed { DialogTitle: null })
            {
                followUp.ExpectReply();
            }

            foreach (var sentence in splitter.Add(item.Happened))
            {
                if (sentence is SentenceSplitter.UnverifiedWarning)
                {
                    yield return sentence;
                }

                if (sentence is SentenceSplitter.UnverifiedWarning || words > MaxSpokenWords)
                {
                    continue;
                }

                words += sentence.Count(c => c == ' ') + 1;
                yield return words > MaxSpokenWords ? "The rest is in the dashboard." : sentence;
            }
        }

        if (prompter.Prompt(approvalIds) is { } prompt)
        {
            yield return prompt;
        }
    }

    [GeneratedRegex(@"^\W*hey,? jarvis\W*", RegexOptions.IgnoreCase)]
    private static partial Regex WakePhrasePattern { get; }

    [GeneratedRegex(@"^\W*(stop|be quiet|cancel|never mind)\W*$", RegexOptions.IgnoreCase)]
    internal static partial Regex StopPattern { get; }

    /// <summary>Words that decline an offer.</summary>
    [GeneratedRegex(@"cancel|never mind", RegexOptions.IgnoreCase)]
    private static partial Regex DeclinePattern { get; }
}
