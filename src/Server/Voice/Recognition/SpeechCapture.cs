namespace Jarvis.Server.Voice;

/// <summary>
/// One utterance in progress. The embedded recognizer decodes it as it arrives. A speech-to-text server, if configured,
/// is queried at the end, and its result wins if it arrives in time.
/// </summary>
/// <param name="recognizer">The embedded recognizer; null if it is not installed.</param>
/// <param name="pool">The pool to return the recognizer to.</param>
/// <param name="server">The speech-to-text server; null for none.</param>
/// <param name="time">Times out the server request.</param>
/// <param name="challenge">Whether challenge words are possible, and whether they are the most likely input.</param>
internal sealed class SpeechCapture(
    EmbeddedSpeechRecognizer? recognizer,
    SpeechRecognizerPool pool,
    RemoteTranscriber? server,
    TimeProvider time,
    (bool MayCome, bool Expected) challenge = default
) : IDisposable
{
    /// <summary>The minimum confidence at which a transcript is acted on.</summary>
    public const double MinConfidence = 0.6;

    /// <summary>The timeout for the server when the embedded recognizer already has a confident result.</summary>
    public static readonly TimeSpan ServerTimeoutWithFallback = TimeSpan.FromMilliseconds(450);
    private static readonly TimeSpan ServerTimeout = TimeSpan.FromSeconds(20);
    private readonly List<short> _samples = [];
    private EmbeddedSpeechRecognizer? _recognizer = recognizer;
    private bool _started;

    public DateTimeOffset StartedAt { get; } = time.GetUtcNow();

    /// <summary>All captured audio.</summary>
    public short[] Samples => [.. _samples];

    /// <summary>The duration of the captured audio.</summary>
    public TimeSpan Length => TimeSpan.FromSeconds((double)_samples.Count / PcmAudio.MicrophoneRate);

    /// <summary>The transcript so far.</summary>
    public string PartialText { get; private set; } = "";

    /// <param name="samples">The next microphone samples.</param>
    public void Append(short[] samples)
    {
        _samples.AddRange(samples);
        if (_recognizer is null)
        {
            return;
        }

        if (!_started)
        {
            _recognizer.StartUtterance(challenge.Expected);
        }

        _started = true;
        _recognizer.Process(samples);
        PartialText = _recognizer.GetPartialText();
    }

    /// <summary>Whether the transcript so far is a complete sentence of the grammar.</summary>
    public bool IsCompleteSentence => _recognizer?.Vocabulary.Grammar.IsCompleteSentence(PartialText) is true;

    /// <param name="useServer">Whether the audio may be sent to the server.</param>
    /// <param name="cancellationToken">Cancels the server request.</param>
    public async Task<RecognitionResult> FinishAsync(bool useServer, CancellationToken cancellationToken)
    {
        var result = _started ? _recognizer?.Finish() : null;
        // Challenge words may have been decoded as a command or vice versa, so try the other grammar.
        if (
            challenge.MayCome
            && result is { Confidence: < EmbeddedSpeechRecognizer.HighConfidence }
            && _recognizer!.DecodeAgainAs(forChallenge: !challenge.Expected) is var alternative
            && alternative.Confidence > result.Confidence
        )
        {
            result = alternative;
        }

        _started = false;
        Dispose();
        if (server is null || !useServer || _samples.Count == 0)
        {
            return result ?? new("", 0, EmbeddedSpeechRecognizer.Name);
        }

        using var timeout = new CancellationTokenSource(
            result is { Confidence: >= MinConfidence } ? ServerTimeoutWithFallback : ServerTimeout,
            time
        );
        using var cancellation = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, cancellationToken);
        try
        {
            return await server.TranscribeAsync(new([.. _samples], PcmAudio.MicrophoneRate), cancellation.Token);
        }
        catch (Exception e)
            when (result is not null
                && !cancellationToken.IsCancellationRequested
                && e is HttpRequestException or InvalidDataException or OperationCanceledException
            )
        {
            return result;
        }
    }

    public void Dispose()
    {
        if (_recognizer is not { } leased)
        {
            return;
        }

        _recognizer = null;
        try
        {
            if (_started)
            {
                leased.Stop();
            }

            pool.Return(leased);
        }
        catch (InvalidOperationException)
        {
            // The recognizer failed mid-utterance. The pool creates a new one when needed.
            leased.Dispose();
            pool.Return(null);
        }
    }
}
