namespace Jarvis.Simulator.Hosting;

/// <summary>
/// Identifies the node that a connection reached. With a single endpoint, this is the first node that is up.
/// </summary>
internal sealed class NodeConnection(Func<string> node)
{
    public Func<string> Node => node;

    /// <summary>The number of requests so far. HTTP/1.1 serves them sequentially.</summary>
    public int Requests { get; set; }
}
