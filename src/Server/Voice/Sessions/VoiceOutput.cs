using System.Threading.Channels;
using Jarvis.Platform.Core;

namespace Jarvis.Server.Voice;

/// <summary>Sends the events and the synthesized speech of a voice session to its device.</summary>
internal sealed class VoiceOutput(
    VoiceService service,
    FollowUpWindow followUp,
    TimeZoneInfo zone,
    CancellationToken closed
) : IDisposable
{
    private const int MaxQueuedEvents = 64;
    private readonly Channel<VoiceEvent> _events = Channel.CreateBounded<VoiceEvent>(
        new BoundedChannelOptions(MaxQueuedEvents) { SingleReader = true }
    );
    private volatile CancellationTokenSource _speechCancellation = new();
    private volatile string? _speakingRunId;
    private volatile VoicePreferences _preferences = new(AudioFormat.Opus);

    public AudioFormat Format { get; set; }

    public VoicePreferences Preferences
    {
        get => _preferences;
        set => _preferences = value;
    }

    /// <summary>Cancelled by the next call of <see cref="CancelSpeech"/>.</summary>
    public CancellationToken SpeechToken => _speechCancellation.Token;

    /// <summary>Streams the events. The remaining audio of an interrupted answer is dropped.</summary>
    public async IAsyncEnumerable<VoiceEvent> ReadEventsAsync()
    {
        await foreach (var voiceEvent in _events.Reader.ReadAllAsync(CancellationToken.None))
        {
            if (voiceEvent.Run is null || voiceEvent.Run == _speakingRunId)
            {
                yield return voiceEvent;
            }
        }
    }

    public async ValueTask SendAsync(VoiceEvent voiceEvent)
    {
        try
        {
            await _events.Writer.WriteAsync(voiceEvent, closed);
        }
        catch (OperationCanceledException)
        {
            // The device disconnected, so the event is dropped.
        }
    }

    /// <summary>Speaks sentences that do not belong to a chat run and returns the duration of the audio.</summary>
    public Task<TimeSpan> SpeakAsync(IAsyncEnumerable<string> sentences, CancellationToken cancellationToken) =>
        SpeakAsync(Guid.NewGuid().ToString("N"), sentences, cancellationToken);

    /// <summary>Speaks the sentences and returns the duration of the audio.</summary>
    public async Task<TimeSpan> SpeakAsync(
        string runId,
        IAsyncEnumerable<string> sentences,
        CancellationToken cancellationToken
    )
    {
        // An interrupted question must not open a follow-up window after later speech.
        followUp.IsPending = false;
        _speakingRunId = runId;
        var streamer = new SpeechStreamer(service.CreateSynthesizer(_preferences), Format, runId, async voiceEvent =>
        {
            if (voiceEvent is VoiceEvent.Speech { Sentence: 0, Packet: 0 })
            {
                await SendAsync(new VoiceEvent.State(VoiceState.Speaking));
            }

            await SendAsync(voiceEvent);
        });
        await streamer.SpeakAsync(sentences.Select(text => Timestamps.Localize(text, zone)), cancellationToken);
        if (followUp.IsPending)
        {
            followUp.Open(streamer.SpokenDuration);
        }

        return streamer.SpokenDuration;
    }

    /// <summary>Stops the current speech and any pending spoken reply to an earlier utterance.</summary>
    public void CancelSpeech()
    {
        _speakingRunId = null;
        _speechCancellation.Cancel();
        _speechCancellation = new();
    }

    /// <summary>Ends the event stream. Call it after the last turn has finished.</summary>
    public void Dispose()
    {
        _events.Writer.TryComplete();
        _speechCancellation.Dispose();
    }
}
