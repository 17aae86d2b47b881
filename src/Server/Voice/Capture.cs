namespace Jarvis.Server.Voice;

/// <summary>Something that is being said to the microphone. The embedded recognition follows word by word; a server, if there is one, is
/// asked at the end and has the last word when it answers soon enough.</summary>
/// <param name="own">The embedded recognition; null where there is none.</param>
/// <param name="ears">Where it goes back to.</param>
/// <param name="server">Null for none.</param>
/// <param name="time">Tells how long a server takes.</param>
/// <param name="codes">Whether the words of a screen may be said, and whether they are what is said most likely.</param>
internal sealed class Capture(
    Recogniser? own,
    Ears ears,
    Transcriber? server,
    TimeProvider time,
    (bool MayCome, bool Expected) codes = default
) : IDisposable
{
    /// <summary>At this confidence and above, what was understood is acted upon.</summary>
    public const double Sure = 0.6;

    /// <summary>How long a server may take where the embedded recognition has understood, too.</summary>
    public static readonly TimeSpan Patience = TimeSpan.FromMilliseconds(450);
    private static readonly TimeSpan Longest = TimeSpan.FromSeconds(20);
    private readonly List<short> _heard = [];
    private Recogniser? _own = own;
    private bool _begun;

    public DateTimeOffset Began { get; } = time.GetUtcNow();

    /// <summary>All that was heard.</summary>
    public short[] Heard => [.. _heard];

    /// <summary>How much that is.</summary>
    public TimeSpan Length => TimeSpan.FromSeconds((double)_heard.Count / Sound.Microphone);

    /// <summary>What was understood so far.</summary>
    public string Guess { get; private set; } = "";

    /// <param name="samples">What the microphone hears.</param>
    public void Hear(short[] samples)
    {
        _heard.AddRange(samples);
        if (_own is null)
        {
            return;
        }

        if (!_begun)
        {
            _own.Begin(codes.Expected);
        }

        _begun = true;
        _own.Hear(samples);
        Guess = _own.Guess();
    }

    /// <summary>Whether what was understood may be all.</summary>
    public bool CanEnd => _own?.Vocabulary.Grammar.IsWhole(Guess) is true;

    /// <param name="ask">Whether the server may hear it.</param>
    /// <param name="cancellationToken">Ends it early.</param>
    public async Task<Heard> EndAsync(bool ask, CancellationToken cancellationToken)
    {
        var heard = _begun ? _own?.End() : null;
        // The words of a screen may have been taken for a phrase, or a phrase for them.
        if (
            codes.MayCome
            && heard is { Confidence: < Recogniser.Certain }
            && _own!.EndAs(codes: !codes.Expected) is var other
            && other.Confidence > heard.Confidence
        )
        {
            heard = other;
        }

        _begun = false;
        Dispose();
        if (server is null || !ask || _heard.Count == 0)
        {
            return heard ?? new("", 0, Recogniser.Name);
        }

        using var late = new CancellationTokenSource(heard is { Confidence: >= Sure } ? Patience : Longest, time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(late.Token, cancellationToken);
        try
        {
            return await server.HearAsync(new([.. _heard], Sound.Microphone), either.Token);
        }
        catch (Exception e)
            when (heard is not null
                && !cancellationToken.IsCancellationRequested
                && e is HttpRequestException or InvalidDataException or OperationCanceledException
            )
        {
            return heard;
        }
    }

    public void Dispose()
    {
        if (_own is not { } used)
        {
            return;
        }

        _own = null;
        try
        {
            if (_begun)
            {
                used.Stop();
            }

            ears.GiveBack(used);
        }
        catch (InvalidOperationException)
        {
            // It failed in the midst of something; another one is made when it is needed.
            used.Dispose();
            ears.GiveBack(null);
        }
    }
}
