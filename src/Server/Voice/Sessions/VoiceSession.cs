using System.Runtime.CompilerServices;
using System.Threading.Channels;
using Jarvis.Assistant.Chat;
using Jarvis.Integrations.Notifications;
using AmbientScope = Jarvis.Safety.AmbientScope;

namespace Jarvis.Server.Voice;

/// <summary>
/// The voice session of one device: processes its commands and microphone audio in order, and schedules the turns.
/// Answers are spoken concurrently and stop when the user starts speaking.
/// </summary>
internal sealed class VoiceSession : IAsyncDisposable
{
    /// <summary>The maximum duration of one utterance.</summary>
    public static readonly TimeSpan MaxUtteranceLength = TimeSpan.FromSeconds(30);
    private const int MaxQueuedInputs = 1_600;
    private static readonly TimeSpan EndOfSentencePause = TimeSpan.FromMilliseconds(300);
    private static readonly TimeSpan MidSentencePause = TimeSpan.FromMilliseconds(700);
    private static readonly TimeSpan PreRoll = TimeSpan.FromMilliseconds(400);

    private readonly VoiceService _service;
    private readonly VoiceUser _user;
    private readonly CancellationTokenSource _closed = new();
    private readonly Channel<Func<Task>> _inputs = Channel.CreateBounded<Func<Task>>(MaxQueuedInputs);
    private readonly FollowUpWindow _followUp;
    private readonly VoiceOutput _output;
    private readonly VoiceResponder _responder;
    private readonly AnnouncementQueue _announcements;
    private readonly Queue<short[]> _preRoll = new();
    private readonly Task _running;

    // A notification can name any guest, so a user with a scope hears none.
    private readonly bool _speaksAlerts = AmbientScope.Current is null;
    private VoiceActivityDetector? _activity;
    private VoiceMode _mode;
    private bool _isMicrophoneOpen;
    private SpeechCapture? _capture;
    private int _captureCount;
    private Task _turn = Task.CompletedTask;

    public VoiceSession(VoiceService service, VoiceUser user)
    {
        _service = service;
        _user = user;
        _followUp = new(service.Time);
        _output = new(service, _followUp, user.Zone ?? TimeZoneInfo.Utc, _closed.Token);
        var prompter = new ApprovalPrompter(service, user, _followUp);
        _responder = new(service, user, _output, _followUp, prompter, _closed.Token);
        _announcements = new(_output, prompter, service.Time);
        _service.Notifications.SpeechRequested += OnAlert;
        _service.Announcer.Announced += OnOutcome;
        _running = Task.Run(RunAsync);
    }

    /// <summary>Starts listening. Like every device command, returns false if the input queue is full.</summary>
    public bool Start(VoiceMode mode, AudioFormat format) => _inputs.Writer.TryWrite(() => StartAsync(mode, format));

    public bool AddAudio(short[] samples) =>
        _inputs.Writer.TryWrite(() => _isMicrophoneOpen ? ProcessAudioAsync(samples) : Task.CompletedTask);

    /// <summary>Ends the utterance and closes the microphone.</summary>
    public bool End() => _inputs.Writer.TryWrite(EndAsync);

    /// <summary>Discards the utterance and stops the answer.</summary>
    public bool Cancel() => _inputs.Writer.TryWrite(CancelAsync);

    public bool SetPreferences(VoicePreferences preferences)
    {
        var isSupported = preferences.Format is not AudioFormat.Opus || OpusEncoder.IsInstalled;
        // Apply immediately, so that an alert that arrives before the queued command is not dropped.
        if (isSupported)
        {
            _output.Preferences = preferences;
        }

        return _inputs.Writer.TryWrite(() =>
        {
            _output.Format = isSupported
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
            _output.CancelSpeech();
            return Task.CompletedTask;
        });

    /// <summary>Streams the session's events. The remaining audio of an interrupted answer is dropped.</summary>
    public IAsyncEnumerable<VoiceEvent> ReadEventsAsync() => _output.ReadEventsAsync();

    public async ValueTask DisposeAsync()
    {
        _service.Notifications.SpeechRequested -= OnAlert;
        _service.Announcer.Announced -= OnOutcome;
        _inputs.Writer.TryComplete();
        await _closed.CancelAsync();
        await _running;
        _closed.Dispose();
        _service.OnSessionClosed(_user);
    }

    private async Task RunAsync()
    {
        try
        {
            await foreach (var command in _inputs.Reader.ReadAllAsync(_closed.Token))
            {
                try
                {
                    await command();
                    SpeakQueued();
                }
                catch (Exception e)
                    when (e is VoiceUnavailableException or InvalidOperationException or InvalidDataException)
                {
                    DiscardCapture();
                    _isMicrophoneOpen = false;
                    await _output.SendAsync(new VoiceEvent.Failed("VOICE_UNABLE", e.Message));
                    await _output.SendAsync(new VoiceEvent.State(VoiceState.Idle));
                }
            }
        }
        catch (OperationCanceledException) when (_closed.IsCancellationRequested)
        {
            // The device disconnected.
        }
        finally
        {
            DiscardCapture();
            _output.CancelSpeech();
            await _turn;
            _output.Dispose();
        }
    }

    private async Task StartAsync(VoiceMode mode, AudioFormat format)
    {
        _output.CancelSpeech();
        DiscardCapture();
        if (format is AudioFormat.Opus && !OpusEncoder.IsInstalled)
        {
            throw new VoiceUnavailableException(
                "libopus0 is not installed. Run apt-get install libopus0, or request pcm16."
            );
        }

        _activity ??= _service.CreateActivityDetector();
        if (mode is VoiceMode.Wake && _activity is null)
        {
            throw new VoiceUnavailableException(
                "An always-on microphone needs Silero VAD. Reinstall Jarvis, or set Voice:ModelFolder."
            );
        }

        _mode = mode;
        _output.Format = format;
        _isMicrophoneOpen = true;
        if (mode is VoiceMode.Push)
        {
            await StartCaptureAsync();
        }

        await _output.SendAsync(new VoiceEvent.State(VoiceState.Listening));
    }

    private async Task StartCaptureAsync()
    {
        _service.WarmUp(_output.Preferences);
        _capture = await _service.StartCaptureAsync(_user, _closed.Token);
        _captureCount++;
    }

    private async Task ProcessAudioAsync(short[] samples)
    {
        var hadSpeech = _activity?.HasSpeech is true;
        _activity?.Process(samples);
        if (_capture is null)
        {
            _preRoll.Enqueue(samples);
            while (_preRoll.Sum(b => b.Length) > PreRoll.TotalSeconds * PcmAudio.MicrophoneRate)
            {
                _preRoll.Dequeue();
            }

            if (_activity is not { IsSpeech: true })
            {
                return;
            }

            _output.CancelSpeech();
            await StartCaptureAsync();
            while (_preRoll.TryDequeue(out var buffered))
            {
                _capture!.Append(buffered);
            }
        }
        else
        {
            var previousText = _capture.PartialText;
            _capture.Append(samples);
            if (_capture.PartialText != previousText)
            {
                await _output.SendAsync(new VoiceEvent.Partial(_capture.PartialText));
            }
        }

        if (!hadSpeech && _activity?.HasSpeech is true)
        {
            await _output.SendAsync(new VoiceEvent.State(VoiceState.Hearing));
        }

        if (
            _capture!.Length >= MaxUtteranceLength
            || _mode is VoiceMode.Wake
                && _activity!.SilenceDuration >= (_capture.IsCompleteSentence ? EndOfSentencePause : MidSentencePause)
        )
        {
            await FinishCaptureAsync();
        }
    }

    private Task FinishCaptureAsync()
    {
        var previousTurn = _turn;
        var capture = _capture!;
        var hasSpeech = _activity?.HasSpeech is not false;
        var captureNumber = _captureCount;
        _capture = null;
        _isMicrophoneOpen = _mode is VoiceMode.Wake;
        _activity?.Reset();
        StartTurn(speechToken => RunTurnAsync(previousTurn, capture, hasSpeech, captureNumber, speechToken));
        return Task.CompletedTask;
    }

    private async Task EndAsync()
    {
        if (_capture is not null)
        {
            await FinishCaptureAsync();
        }
        else if (_isMicrophoneOpen && _turn.IsCompleted)
        {
            await _output.SendAsync(new VoiceEvent.State(VoiceState.Idle));
        }

        _isMicrophoneOpen = false;
    }

    private async Task CancelAsync()
    {
        _output.CancelSpeech();
        DiscardCapture();
        _isMicrophoneOpen &= _mode is VoiceMode.Wake;
        _responder.Cancel(_captureCount);
        await SendMicrophoneStateAsync();
    }

    private void DiscardCapture()
    {
        _capture?.Dispose();
        _capture = null;
        _preRoll.Clear();
        _activity?.Reset();
    }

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
                await _responder.TranscribeAndAnswerAsync(capture, captureNumber, _mode, speechToken);
            }
            else if (_mode is VoiceMode.Push)
            {
                await _output.SendAsync(
                    new VoiceEvent.Failed("NOTHING_HEARD", "No speech was detected. Is the right microphone selected?")
                );
            }
        }
        catch (OperationCanceledException)
        {
            // The user interrupted or the device disconnected. The answer continues as text.
        }
        catch (Exception e) when (IsSpeechFailure(e))
        {
            await _output.SendAsync(new VoiceEvent.Failed("VOICE_FAILED", e.Message));
        }
        finally
        {
            capture.Dispose();
            if (captureNumber == _captureCount)
            {
                await SendMicrophoneStateAsync();
            }
        }
    }

    private Task ReadAloudAsync(Func<CancellationToken, IAsyncEnumerable<string>> sentences)
    {
        _output.CancelSpeech();
        QueueSpeech(cancellationToken => _output.SpeakAsync(sentences(cancellationToken), cancellationToken));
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

    private void OnAlert(Notification notification)
    {
        // A device is a shared speaker, which gets the personal messages that go to shared channels.
        var mayHear =
            notification.IsVisibleTo(_user.Caller.User, _user.Caller.Role)
            || (!_user.HasScreen && notification.Owner is not null);
        if (_speaksAlerts && mayHear && _output.Preferences.Alerts && _announcements.TryAddAlert(notification))
        {
            RequestQueueCheck();
        }
    }

    private void OnOutcome(string conversation, ChatAnnouncement outcome)
    {
        if (_responder.Conversation == conversation && _announcements.TryAddOutcome(outcome))
        {
            RequestQueueCheck();
        }
    }

    /// <summary>Queues an empty command, because <see cref="SpeakQueued"/> runs after every command.</summary>
    private bool RequestQueueCheck() => _inputs.Writer.TryWrite(() => Task.CompletedTask);

    /// <summary>Speaks the queued alerts and results, unless the user is speaking or a turn is running.</summary>
    private void SpeakQueued()
    {
        if (_announcements.IsEmpty || _capture is not null || !_turn.IsCompleted)
        {
            return;
        }

        // Wait until the follow-up window closes, or the always-on microphone would take this speech for the user's
        // reply.
        QueueSpeech(cancellationToken =>
            _announcements.SpeakAsync(_mode is VoiceMode.Wake ? _followUp.Remaining : TimeSpan.Zero, cancellationToken)
        );
    }

    private void QueueSpeech(Func<CancellationToken, Task> speak)
    {
        var previousTurn = _turn;
        var captureNumber = _captureCount;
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
            catch (Exception e) when (IsSpeechFailure(e))
            {
                await _output.SendAsync(new VoiceEvent.Failed("VOICE_FAILED", e.Message));
            }

            if (captureNumber == _captureCount)
            {
                await SendMicrophoneStateAsync();
            }
        });
    }

    /// <summary>Runs a turn in the background. When it ends, the queued alerts and results are checked.</summary>
    private void StartTurn(Func<CancellationToken, Task> turn)
    {
        var speechToken = _output.SpeechToken;
        _turn = Task.Run(() => turn(speechToken));
        _ = _turn.ContinueWith(_ => RequestQueueCheck(), TaskScheduler.Default);
    }

    private ValueTask SendMicrophoneStateAsync() =>
        _output.SendAsync(new VoiceEvent.State(_isMicrophoneOpen ? VoiceState.Listening : VoiceState.Idle));

    private static bool IsSpeechFailure(Exception e) =>
        e is VoiceUnavailableException or HttpRequestException or InvalidDataException or InvalidOperationException;
}
