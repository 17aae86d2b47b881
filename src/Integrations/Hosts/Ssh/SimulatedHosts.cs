using Jarvis.Platform.Demo;
using Jarvis.Safety;

namespace Jarvis.Integrations.Hosts;

/// <summary>Connects the SSH feature to the demo's local SSH server.</summary>
internal sealed class SimulatedHosts(DemoSimulator simulator, DemoShell shell)
{
    /// <summary>Whether a cluster's nodes are simulated.</summary>
    public bool IsSimulated(string cluster) => simulator.Simulates(cluster);

    /// <summary>Returns the host of a simulated node, or the reason why it has none.</summary>
    public Result<SshHost, string> Find(string cluster, string node)
    {
        var (demoHost, reason) = shell.Find(node);
        if (demoHost is null)
        {
            return reason!;
        }

        var user = demoHost.TerminalOnlyReason is null ? "root" : demoHost.Account;
        var path = SshHostOptions.DefaultPath;
        var host = new SshHost(cluster, node, "127.0.0.1", demoHost.Port, user, demoHost.KeyFile, "", path)
        {
            Demo = new(new("ssh-ed25519", demoHost.Fingerprint), demoHost.Account, demoHost.TerminalOnlyReason),
        };
        return host;
    }
}
