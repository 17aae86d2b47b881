namespace Jarvis.Platform.Search;

/// <summary>
/// The bundled embedding model. It is loaded on demand and unloaded when idle, because its weights take 90 MB. If its
/// files are missing or damaged, it stays disabled until the next start, and searches use words only.
/// </summary>
/// <param name="configuredFolder">The folder of the model. If empty, <c>models</c> next to the program.</param>
/// <param name="time">The clock of the idle timeout.</param>
/// <param name="log">Receives one warning if the model is unusable.</param>
internal sealed partial class EmbeddingModel(string configuredFolder, TimeProvider time, ILogger<EmbeddingModel> log)
    : IDisposable
{
    [Limit("Idle time after which the search's embedding model is unloaded")]
    public static readonly TimeSpan IdleTimeout = TimeSpan.FromMinutes(10);

    private readonly string _folder = Path.GetFullPath(
        configuredFolder.Length > 0 ? configuredFolder : Path.Combine(AppContext.BaseDirectory, "models")
    );

    private readonly Lock _lock = new();
    private volatile SentenceEncoder? _encoder;
    private volatile bool _disabled;
    private ITimer? _idleTimer;

    /// <summary>Whether the model is installed and has not failed. Does not load it.</summary>
    public bool IsAvailable =>
        !_disabled && (IsLoaded || File.Exists(Path.Combine(_folder, SentenceEncoder.ModelFile)));

    public bool IsLoaded => _encoder is not null;

    /// <summary>Returns the embedding of a text, or null if the model is unavailable.</summary>
    public float[]? Encode(string text)
    {
        lock (_lock)
        {
            if (_disabled)
            {
                return null;
            }

            _idleTimer ??= time.CreateTimer(_ => Unload(), null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
            _idleTimer.Change(IdleTimeout, Timeout.InfiniteTimeSpan);
            try
            {
                _encoder ??= SentenceEncoder.Open(_folder);
                return _encoder.Encode(text);
            }
            catch (Exception e) when (e is not OutOfMemoryException)
            {
                // Malformed model files cause many exception types.
                _disabled = true;
                LogUnavailable(_folder, e.Message);
                return null;
            }
        }
    }

    public void Dispose()
    {
        lock (_lock)
        {
            _disabled = true;
            _idleTimer?.Dispose();
            Unload();
        }
    }

    private void Unload()
    {
        lock (_lock)
        {
            _encoder?.Dispose();
            _encoder = null;
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Cannot use the embedding model in {Folder} (Memory:ModelFolder): {Reason} Searches use words only. "
            + "Reinstall Jarvis (in a checkout, run ./run.sh) and restart it."
    )]
    private partial void LogUnavailable(string folder, string reason);
}
