using System.Runtime.CompilerServices;
using System.Text.RegularExpressions;
using Jarvis.Server.Assistant.Chat;
using Jarvis.Server.Assistant.Loop;
using Jarvis.Server.Voice.Recognition;
using Jarvis.Server.Voice.Synthesis;

namespace Jarvis.Server.Voice.Sessions;

internal sealed partial class VoiceSession
{
    /// <summary>Longer answers are cut short, because they are tiring to listen to.</summary>
    private const int MaxSpokenWords = 80;
    private static readonly TimeSpan FollowUpDuration = TimeSpan.FromSeconds(10);
    private ChatRun? _run;
    private volatile CancellationTokenSource _speechCancellation = new();
    private volatile string? _speakingRunId;

    /// <summary>The number of the last cancelled capture, which may still be in transcription.</summary>
    private volatile int _lastCancelledCapture;

    /// <summary>
    /// The period in which speech needs no wake phrase. It starts only after the assistant has finished speaking.
    /// </summary>
    private (DateTimeOffset From, DateTimeOffset To) _followUpWindow;

    private async Task RunTurnAsync(
        Task previousTurn,
        SpeechCapture capture,
        bool hasSpeech,
        int captureNumber,
        CancellationToken speechToken
    )
    {
        await previousTurn;
        try
        {
            if (hasSpeech)
            {
                await TranscribeAndAnswerAsync(capture, captureNumber, speechToken);
            }
            else if (_mode is VoiceMode.Push)
            {
                await SendAsync(
                    new VoiceEvent.Failed("NOTHING_HEARD", "No speech was detected. Is the right microphone selected?")
                );
            }
        }
        catch (OperationCanceledException)
        {
            // The user interrupted or the device disconnected. The answer continues as text.
        }
        catch (Exception e)
            when (e
                    is VoiceUnavailableException
                        or HttpRequestException
                        or InvalidDataException
                        or InvalidOperationException
            )
        {
            await SendAsync(new VoiceEvent.Failed("VOICE_FAILED", e.Message));
        }
        finally
        {
            capture.Dispose();
            if (captureNumber == _captureCount)
            {
                await SendAsync(new VoiceEvent.State(_isMicrophoneOpen ? VoiceState.Listening : VoiceState.Idle));
            }
        }
    }

    private async Task TranscribeAndAnswerAsync(SpeechCapture capture, int captureNumber, CancellationToken speechToken)
    {
        var isAddressed =
            _mode is VoiceMode.Push
            || capture.StartedAt >= _followUpWindow.From && capture.StartedAt < _followUpWindow.To;
        await SendAsync(new VoiceEvent.State(VoiceState.Transcribing));
        var hasWakePhrase = capture.PartialText.StartsWith(PhraseTemplates.WakePhrase, StringComparison.Ordinal);
        if (!isAddressed && !hasWakePhrase)
        {
            isAddressed = await _service.DetectWakeWordAsync(capture, _closed.Token);
        }

        var result = await capture.FinishAsync(isAddressed || hasWakePhrase, _closed.Token);
        var text = WakePhrasePattern.Replace(result.Text, "");
        if (captureNumber <= _lastCancelledCapture || !isAddressed && text.Length == result.Text.Length)
        {
            return;
        }

        if (result.Confidence < SpeechCapture.MinConfidence)
        {
            await SendAsync(
                new VoiceEvent.Failed("NOT_UNDERSTOOD", "Jarvis could not understand that. Rephrase it or type it.")
            );
            return;
        }

        await SendAsync(new VoiceEvent.Transcript(result with { Text = text }));
        if (text.Length == 0)
        {
            OpenFollowUpWindow(TimeSpan.Zero);
        }
        else
        {
            await AnswerAsync(text, captureNumber, speechToken);
        }
    }

    private async Task AnswerAsync(string text, int captureNumber, CancellationToken speechToken)
    {
        var interrupted = _run is { HasEnded: false } running && running.Cancel();
        if (_run is not null)
        {
            await _run.Completion.WaitAsync(_closed.Token);
        }

        if (
            captureNumber <= _lastCancelledCapture
            || StopPattern.IsMatch(text) && (interrupted || !DeclinePattern.IsMatch(text))
        )
        {
            return;
        }

        if (await _service.Challenges.AnswerAsync(_user.Caller, text, _closed.Token) is { } challengeReply)
        {
            await SpeakAsync(Guid.NewGuid().ToString("N"), new[] { challengeReply }.ToAsyncEnumerable(), speechToken);
            return;
        }

        await SendAsync(new VoiceEvent.State(VoiceState.Thinking));
        var (run, refusal) = await _service.AskAsync(_user, text, _closed.Token);
        _run = run;
        if (captureNumber <= _lastCancelledCapture)
        {
            run?.Cancel();
        }

        if (run is null)
        {
            await SendAsync(new VoiceEvent.Failed(refusal!.Code, refusal.Detail));
            return;
        }

        await SendAsync(new VoiceEvent.Answering(run.Session, run.Id));
        await SpeakAsync(run.Id, GetSpokenSentencesAsync(run, speechToken), speechToken);
    }

    /// <summary>Speaks the sentences and returns the duration of the audio.</summary>
    private async Task<TimeSpan> SpeakAsync(
        string runId,
        IAsyncEnumerable<string> sentences,
        CancellationToken cancellationToken
    )
    {
        // An interrupted question must not open a follow-up window after later speech.
        if (_followUpWindow.From == DateTimeOffset.MaxValue)
        {
            _followUpWindow = default;
        }

        _speakingRunId = runId;
        var streamer = new SpeechStreamer(_service.CreateSynthesizer(_preferences), _format, runId, async voiceEvent =>
        {
            if (voiceEvent is VoiceEvent.Speech { Sentence: 0, Packet: 0 })
            {
                await SendAsync(new VoiceEvent.State(VoiceState.Speaking));
            }

            await SendAsync(voiceEvent);
        });
        await streamer.SpeakAsync(sentences, cancellationToken);
        if (_followUpWindow.From == DateTimeOffset.MaxValue)
        {
            OpenFollowUpWindow(streamer.SpokenDuration);
        }

        return streamer.SpokenDuration;
    }

    /// <summary>Returns the part of an answer that is spoken.</summary>
    private async IAsyncEnumerable<string> GetSpokenSentencesAsync(
        ChatRun run,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        var (splitter, words, pendingApprovals) = (
            new SentenceSplitter(lowLatency: true),
            0,
            new List<TurnEvent.ApprovalNeeded>()
        );
        await foreach (var item in run.ReadAsync(0, cancellationToken))
        {
            if (item.Happened is TurnEvent.ApprovalNeeded needed)
            {
                pendingApprovals.Add(needed);
            }

            if (item.Happened is TurnEvent.Proposed)
            {
                ExpectFollowUp();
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

        if (
            pendingApprovals is [var approval]
            && _user.HasScreen
            && _service.Challenges.Create(_user.Caller, approval.ApprovalId) is not null
        )
        {
            ExpectFollowUp();
            yield return $"{approval.Summary.TrimEnd('.')}. To approve it, say the two words on your screen.";
        }
        else if (pendingApprovals.Count > 0)
        {
            yield return "Please approve it in the dashboard.";
        }

        // The answer asks a question. The window's start is not known until the question has been spoken.
        void ExpectFollowUp() => _followUpWindow = (DateTimeOffset.MaxValue, DateTimeOffset.MaxValue);
    }

    private void OpenFollowUpWindow(TimeSpan delay) =>
        _followUpWindow = (_service.Time.GetUtcNow() + delay, _service.Time.GetUtcNow() + delay + FollowUpDuration);

    [GeneratedRegex(@"^\W*hey,? jarvis\W*", RegexOptions.IgnoreCase)]
    private static partial Regex WakePhrasePattern { get; }

    [GeneratedRegex(@"^\W*(stop|be quiet|cancel|never mind)\W*$", RegexOptions.IgnoreCase)]
    internal static partial Regex StopPattern { get; }

    /// <summary>Words that decline an offer.</summary>
    [GeneratedRegex(@"cancel|never mind", RegexOptions.IgnoreCase)]
    private static partial Regex DeclinePattern { get; }
}
