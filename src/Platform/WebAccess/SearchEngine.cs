using Jarvis.Platform.Core;

namespace Jarvis.Platform.WebAccess;

/// <summary>The API of a search engine.</summary>
public enum SearchEngineKind
{
    SearXng,
    Brave,
}

/// <summary>A search engine from the configuration or the dashboard, with the outcome of its latest request.</summary>
internal sealed class SearchEngine(SearchEngineKind kind, Uri address, ApiKeySource key)
{
    private volatile bool _isWorking;
    private volatile string? _lastError;

    public SearchEngineKind Kind => kind;

    public Uri Address => address;

    public ApiKeySource Key => key;

    /// <summary>An administrator entered the engine in the dashboard, so it may be on a private network.</summary>
    public bool IsEntered { get; init; }

    /// <summary>False before the first request.</summary>
    public bool IsWorking => _isWorking;

    public string? LastError => _lastError;

    public void RecordSuccess() => (_isWorking, _lastError) = (true, null);

    public void RecordFailure(string reason) => (_isWorking, _lastError) = (false, reason);
}
