using System.Security.Cryptography;
using System.Text;

namespace Jarvis.Integrations.Hosts;

/// <summary>
/// A script that an administrator installs on a node to turn on a feature that needs root. It takes no arguments, reads
/// one JSON request, validates it itself, and prints one JSON answer.
/// </summary>
/// <param name="Name">The file name, such as <c>jarvis-network</c>.</param>
/// <param name="Purpose">What it allows, as the subject of a sentence: "Changing the network".</param>
/// <param name="Text">The script, with its <c>#!</c> line.</param>
internal sealed record RootProgram(string Name, string Purpose, string Text)
{
    private const string EndOfText = "JARVIS_END_OF_PROGRAM";

    public string Path => $"/usr/local/sbin/{Name}";

    /// <summary>The SHA-256 of the installed file. Any other text counts as outdated.</summary>
    public string Hash => GetFileHash(Text.TrimEnd('\n'));

    /// <summary>Where the SSH account stores the installer, relative to its home folder.</summary>
    public string InstallerPath => $".cache/jarvis/install-{Name}";

    /// <summary>The script that installs the program and its sudo rule. It has no final line break.</summary>
    public string BuildInstaller(SshHost host)
    {
        // The empty string allows the program only without arguments.
        string[] rule = host.IsRoot
            ? []
            : NodeSetupCommand.GetSudoRuleSteps(
                $"{host.User}-{Name}".Replace('.', '_'),
                [$"{host.User} ALL=(root) NOPASSWD: {Path} \"\""]
            );
        string[] steps = [NodeSetupCommand.GetActivationStep(Path), .. rule, $"echo 'Installed {Path}.'"];
        return $"""
            rm -f "$0"
            cat > {Path}.new <<'{EndOfText}' &&
            {Text.TrimEnd('\n')}
            {EndOfText}
            {string.Join(" &&\n", steps)}
            """;
    }

    /// <summary>
    /// The line that root runs. The SSH account can replace the installer, so the line first copies it out of that
    /// account's reach, and runs the copy only if it has the hash that Jarvis has shown to the administrator.
    /// </summary>
    public string BuildInstallCommand(SshHost host) =>
        $"f=$(mktemp) && head -c 1M ~{host.User}/{InstallerPath} > $f && "
        + $"echo \"{GetFileHash(BuildInstaller(host))} $f\" | sha256sum -c --quiet && sh $f";

    /// <summary>Hashes a text with the line break that <see cref="RemoteCommand.Input"/> and a here-document add.</summary>
    private static string GetFileHash(string text) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text + "\n")));
}
