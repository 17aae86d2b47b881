using System.Diagnostics;

namespace Jarvis.Bench.Harness;

/// <summary>Creates the start info to run this program as a child process with redirected output.</summary>
internal static class SelfProcess
{
    public static ProcessStartInfo CreateStartInfo(params ReadOnlySpan<string> args)
    {
        var start = new ProcessStartInfo(Environment.ProcessPath!) { RedirectStandardOutput = true };
        if (Path.GetFileNameWithoutExtension(Environment.ProcessPath) == "dotnet")
        {
            start.ArgumentList.Add(typeof(SelfProcess).Assembly.Location);
        }

        foreach (var arg in args)
        {
            start.ArgumentList.Add(arg);
        }

        return start;
    }
}
