using System.Reflection;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests;

/// <summary>
/// A class fixture with servers that start on first use and stop after the last test of the class. The tests of a class
/// run one at a time, in any order, so a test may use a shared server only if it changes nothing that another test
/// observes. That includes the clock, sign-in failures, rate limits, the log, and the number of events and audit rows.
/// </summary>
public sealed class SharedServers : IAsyncDisposable
{
    private readonly Dictionary<MethodInfo, IAsyncDisposable> _started = [];

    /// <summary>Returns the class's server with the default settings.</summary>
    internal Task<TestServer> GetServerAsync() => GetAsync(() => TestServer.StartAsync());

    /// <summary>Returns the class's server with the default simulated cluster.</summary>
    internal Task<ToolRig> GetToolRigAsync() => GetAsync(() => ToolRig.StartAsync());

    /// <summary>Returns the server or rig that <paramref name="start"/> started, calling it only the first time.</summary>
    /// <param name="start">
    /// Identifies the server: the rows of a theory share a lambda, and several tests can share a static method.
    /// </param>
    internal async Task<T> GetAsync<T>(Func<Task<T>> start)
        where T : IAsyncDisposable
    {
        const BindingFlags InstanceFields = BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic;
        if (start.Target?.GetType().GetFields(InstanceFields).Length > 0)
        {
            throw new ArgumentException(
                "A shared server cannot depend on the variables of one test. Use a static lambda or method.",
                nameof(start)
            );
        }

        if (!_started.TryGetValue(start.Method, out var server))
        {
            server = await start();
            _started.Add(start.Method, server);
        }

        return (T)server;
    }

    public async ValueTask DisposeAsync() =>
        await Task.WhenAll(_started.Values.Select(server => server.DisposeAsync().AsTask()));
}
