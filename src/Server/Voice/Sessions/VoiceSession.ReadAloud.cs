using System.Runtime.CompilerServices;
using System.Threading.Channels;
using Jarvis.Server.Assistant.Chat;
using Jarvis.Server.Notifications;
using Jarvis.Server.Voice.Audio;
using Jarvis.Server.Voice.Synthesis;

namespace Jarvis.Server.Voice.Sessions;

/// <summary>
/// Speech that is not a reply to the user: alerts, the results of background tool calls, and text that the user asked
/// to hear.
/// </summary>
internal sealed partial class VoiceSession
{
    private const int MaxQueuedAlerts = 50;
    private const int MaxQueuedOutcomes = 5;

    /// <summary>Alerts that arrive within this delay are spoken together.</summary>
    private static readonly TimeSpan BatchDelay = TimeSpan.FromMilliseconds(500);
    private readonly Channel<Notification> _alerts = Channel.CreateBounded<Notification>(
        new BoundedChannelOptions(MaxQueuedAlerts) { FullMode = BoundedChannelFullMode.DropOldest }
    );
    private readonly Channel<string> _outcomes = Channel.CreateBounded<string>(
        new BoundedChannelOptions(MaxQueuedOutcomes) { FullMode = BoundedChannelFullMode.DropOldest }
    );
    private volatile VoicePreferences _preferences = new(AudioFormat.Opus);

    public bool SetPreferences(VoicePreferences preferences)
    {
        var isSupported = preferences.Format is not AudioFormat.Opus || OpusEncoder.IsInstalled;
        // Apply immediately, so that an alert that arrives before the queued command is not dropped.
        if (isSupported)
        {
            _preferences = preferences;
        }

        return _inputs.Writer.TryWrite(() =>
        {
            _format = isSupported
                ? preferences.Format
                : throw new VoiceUnavailableException(
                    "libopus0 is not installed. Run apt-get install libopus0, or request pcm16."
                );
            return Task.CompletedTask;
        });
    }

    /// <summary>Reads a text aloud, interrupting any current speech.</summary>
    public bool ReadAloud(string text) =>
        _inputs.Writer.TryWrite(() => ReadAloudAsync(_ => SentenceSplitter.Split(text).ToAsyncEnumerable()));

    /// <summary>Reads an answer aloud while it is being generated.</summary>
    public bool ReadAnswerAloud(string id) =>
        _inputs.Writer.TryWrite(() =>
            ReadAloudAsync(cancellationToken =>
                _service.FindRun(_user, id) is { } run
                    ? GetAllSentencesAsync(run, cancellationToken)
                    : throw new InvalidDataException(
                        "This answer has already finished. Press the button next to it to hear it."
                    )
            )
        );

    /// <summary>Stops the current speech.</summary>
    public bool StopSpeaking() =>
        _inputs.Writer.TryWrite(() =>
        {
            CancelSpeech();
            return Task.CompletedTask;
        });

    private Task ReadAloudAsync(Func<CancellationToken, IAsyncEnumerable<string>> sentences)
    {
        CancelSpeech();
        QueueSpeech(cancellationToken =>
            SpeakAsync(Guid.NewGuid().ToString("N"), sentences(cancellationToken), cancellationToken)
        );
        return Task.CompletedTask;
    }

    private static async IAsyncEnumerable<string> GetAllSentencesAsync(
        ChatRun run,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        var splitter = new SentenceSplitter(lowLatency: true);
        await foreach (var item in run.ReadAsync(0, cancellationToken))
        {
            foreach (var next in splitter.Add(item.Happened))
            {
                yield return next;
            }
        }
    }

    private void Enqueue(Notification notification)
    {
        if (_preferences.Alerts && _alerts.Writer.TryWrite(notification))
        {
            _inputs.Writer.TryWrite(() => Task.CompletedTask);
        }
    }

    private void Enqueue(string conversation, string outcome)
    {
        if (_run?.Session == conversation && _outcomes.Writer.TryWrite(outcome))
        {
            _inputs.Writer.TryWrite(() => Task.CompletedTask);
        }
    }

    /// <summary>
    /// Speaks the queued alerts and results, unless the user is speaking or a turn is running. Called after every
    /// device command and every turn.
    /// </summary>
    private void SpeakQueued()
    {
        if (_alerts.Reader.Count + _outcomes.Reader.Count == 0 || _capture is not null || !_turn.IsCompleted)
        {
            return;
        }

        QueueSpeech(async cancellationToken =>
        {
            // Wait until the follow-up window closes, or the always-on microphone would take this speech for the user's
            // reply.
            var awake =
                _mode is VoiceMode.Wake && _followUpWindow.To < DateTimeOffset.MaxValue
                    ? _followUpWindow.To - _service.Time.GetUtcNow()
                    : TimeSpan.Zero;
            await Task.Delay(awake > BatchDelay ? awake : BatchDelay, _service.Time, cancellationToken);
            List<Notification> alerts = [];
            while (_alerts.Reader.TryRead(out var next))
            {
                alerts.Add(next);
            }

            List<string> sentences = [.. SpokenAlerts.ToSentences(alerts)];
            while (_outcomes.Reader.TryRead(out var outcome))
            {
                sentences.AddRange(SentenceSplitter.Split(outcome));
            }

            var duration = await SpeakAsync(
                Guid.NewGuid().ToString("N"),
                sentences.ToAsyncEnumerable(),
                cancellationToken
            );
            // Anything that arrives during playback waits until it ends, and is then spoken as one batch.
            await Task.Delay(duration, _service.Time, cancellationToken);
        });
    }

    private void QueueSpeech(Func<CancellationToken, Task> speak)
    {
        var (previousTurn, captureNumber) = (_turn, _captureCount);
        StartTurn(async speechToken =>
        {
            await previousTurn;
            try
            {
                await speak(speechToken);
            }
            catch (OperationCanceledException)
            {
                // The user started speaking.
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

            if (captureNumber == _captureCount)
            {
                await SendAsync(new VoiceEvent.State(_isMicrophoneOpen ? VoiceState.Listening : VoiceState.Idle));
            }
        });
    }

    /// <summary>Runs a turn in the background. When it ends, the queued alerts and results are checked.</summary>
    private void StartTurn(Func<CancellationToken, Task> turn)
    {
        var speechToken = _speechCancellation.Token;
        _turn = Task.Run(() => turn(speechToken));
        _ = _turn.ContinueWith(_ => _inputs.Writer.TryWrite(() => Task.CompletedTask), TaskScheduler.Default);
    }
}
