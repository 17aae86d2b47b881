namespace Jarvis.Integrations.Clusters;

/// <summary>A command for the user to run as root. Only identifiers are inserted into it.</summary>
/// <param name="Where">The machine, such as "pve1", "a node" or a guest's name.</param>
/// <param name="Command">The command line.</param>
public sealed record FixCommand(string Where, string Command)
{
    internal const string AnyNode = "a node";
}
