using System.Threading.Channels;
using Jarvis.Server.Voice.Audio;
using Jarvis.Server.Voice.Recognition;

namespace Jarvis.Server.Voice.Sessions;

/// <summary>
/// The voice session of one device. Its commands are processed in order. Answers are spoken concurrently and stop when
/// the user starts speaking.
/// </summary>
internal sealed partial class VoiceSession : IAsyncDisposable
{
    /// <summary>The maximum duration of one utterance.</summary>
    public static readonly TimeSpan MaxUtteranceLength = TimeSpan.FromSeconds(30);
    private const int MaxQueuedInputs = 1_600;
    private const int MaxQueuedEvents = 64;
    private static readonly TimeSpan EndOfSentencePause = TimeSpan.FromMilliseconds(300);
    private static readonly TimeSpan MidSentencePause = TimeSpan.FromMilliseconds(700);
    private static readonly TimeSpan PreRoll = TimeSpan.FromMilliseconds(400);

    private readonly VoiceService _service;
    private readonly VoiceUser _user;
    private readonly CancellationTokenSource _closed = new();
    private readonly Channel<Func<Task>> _inputs = Channel.CreateBounded<Func<Task>>(MaxQueuedInputs);
    private readonly Channel<VoiceEvent> _events = Channel.CreateBounded<VoiceEvent>(
        new BoundedChannelOptions(MaxQueuedEvents) { SingleReader = true }
    );
    private readonly Queue<short[]> _preRoll = new();
    private readonly Task _running;
    private VoiceActivityDetector? _activity;
    private VoiceMode _mode;
    private AudioFormat _format;
    private bool _isMicrophoneOpen;
    private SpeechCapture? _capture;
    private int _captureCount;
    private Task _turn = Task.CompletedTask;

    public VoiceSession(VoiceService service, VoiceUser user)
    {
        (_service, _user) = (service, user);
        _service.Notifications.SpeechRequested += Enqueue;
        _service.Outcomes.Announced += Enqueue;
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

    /// <summary>Streams the session's events. The remaining audio of an interrupted answer is dropped.</summary>
    public async IAsyncEnumerable<VoiceEvent> ReadEventsAsync()
    {
        await foreach (var voiceEvent in _events.Reader.ReadAllAsync())
        {
            if (voiceEvent.Run is null || voiceEvent.Run == _speakingRunId)
            {
                yield return voiceEvent;
            }
        }
    }

    public async ValueTask DisposeAsync()
    {
        _service.Notifications.SpeechRequested -= Enqueue;
        _service.Outcomes.Announced -= Enqueue;
        _inputs.Writer.TryComplete();
        await _closed.CancelAsync();
        await _running;
        _closed.Dispose();
        _service.OnSessionClosed();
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
                    await SendAsync(new VoiceEvent.Failed("VOICE_UNABLE", e.Message));
                    await SendAsync(new VoiceEvent.State(VoiceState.Idle));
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
            CancelSpeech();
            await _turn;
            _events.Writer.TryComplete();
        }
    }

    private async Task StartAsync(VoiceMode mode, AudioFormat format)
    {
        CancelSpeech();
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
                "An always-on microphone needs Silero VAD. Reinstall Jarvis (in a checkout: "
                    + "npm ci --prefix models), or set Voice:ModelFolder."
            );
        }

        (_mode, _format, _isMicrophoneOpen) = (mode, format, true);
        if (mode is VoiceMode.Push)
        {
            await StartCaptureAsync();
        }

        await SendAsync(new VoiceEvent.State(VoiceState.Listening));
    }

    private async Task StartCaptureAsync()
    {
        _service.WarmUp(_preferences);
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

            CancelSpeech();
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
                await SendAsync(new VoiceEvent.Partial(_capture.PartialText));
            }
        }

        if (!hadSpeech && _activity?.HasSpeech is true)
        {
            await SendAsync(new VoiceEvent.State(VoiceState.Hearing));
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
        var (previousTurn, capture, hasSpeech, captureNumber) = (
            _turn,
            _capture!,
            _activity?.HasSpeech is not false,
            _captureCount
        );
        (_capture, _isMicrophoneOpen) = (null, _mode is VoiceMode.Wake);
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
            await SendAsync(new VoiceEvent.State(VoiceState.Idle));
        }

        _isMicrophoneOpen = false;
    }

    private async Task CancelAsync()
    {
        CancelSpeech();
        DiscardCapture();
        _isMicrophoneOpen &= _mode is VoiceMode.Wake;
        _lastCancelledCapture = _captureCount;
        _run?.Cancel();
        await SendAsync(new VoiceEvent.State(_isMicrophoneOpen ? VoiceState.Listening : VoiceState.Idle));
    }

    /// <summary>Stops the current speech and any pending spoken reply to an earlier utterance.</summary>
    private void CancelSpeech()
    {
        _speakingRunId = null;
        _speechCancellation.Cancel();
        _speechCancellation = new();
    }

    private void DiscardCapture()
    {
        _capture?.Dispose();
        _capture = null;
        _preRoll.Clear();
        _activity?.Reset();
    }

    private async ValueTask SendAsync(VoiceEvent voiceEvent)
    {
        try
        {
            await _events.Writer.WriteAsync(voiceEvent, _closed.Token);
        }
        catch (OperationCanceledException)
        {
            // The device disconnected, so the event is dropped.
        }
    }
}
