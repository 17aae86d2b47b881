using System.Diagnostics;

namespace Jarvis.Server.Tests.World;

/// <summary>Shows what the thread pool is running when a step does not end.</summary>
internal static class PoolStacks
{
    private const string Program = "dotnet-stack";

    public static string Describe()
    {
        var start = new ProcessStartInfo("timeout", ["60", Program, "report", "-p", $"{Environment.ProcessId}"])
        {
            RedirectStandardOutput = true,
        };
        using var process = Process.Start(start)!;
        var stacks = process.StandardOutput.ReadToEnd().Split("Thread (").Where(IsBusyPoolThread).ToList();
        return stacks.Count == 0
            ? $"Put {Program} on the PATH to see the busy threads."
            : "Thread (" + string.Join("Thread (", stacks);
    }

    private static bool IsBusyPoolThread(string stack) =>
        stack.Contains("ThreadPoolWorkQueue.Dispatch", StringComparison.Ordinal);
}
