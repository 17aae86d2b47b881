namespace Jarvis.Platform.Core;

internal static class HttpClientExtensions
{
    /// <summary>Removes the client's own timeout, which takes no clock. Each request then needs another one.</summary>
    public static HttpClient WithoutTimeout(this HttpClient client)
    {
        client.Timeout = Timeout.InfiniteTimeSpan;
        return client;
    }
}
