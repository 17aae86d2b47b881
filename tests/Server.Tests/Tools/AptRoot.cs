using System.Globalization;

namespace Jarvis.Server.Tests.Tools;

/// <summary>A small Debian in a folder, which the real apt and dpkg keep up to date from a source beside it. Commands that the rig's host gets
/// lead there: those for the node, and those that <c>pct</c> takes into a container.</summary>
internal sealed class AptRoot
{
    private readonly HostRig _rig;
    private readonly string _folder;

    private AptRoot(HostRig rig, string name) => (_rig, _folder) = (rig, Path.Combine(rig.Host.Programs, "apt", name));

    public static async Task<AptRoot> OfNodeAsync(
        HostRig rig,
        params (string Package, string Before, string After, string More)[] packages
    ) => await MakeAsync(rig, "node", packages);

    public static async Task<AptRoot> OfContainerAsync(
        HostRig rig,
        int vmid,
        params (string Package, string Before, string After, string More)[] packages
    ) => await MakeAsync(rig, vmid.ToString(CultureInfo.InvariantCulture), packages);

    /// <summary>The version that dpkg has of a package.</summary>
    public Task<string> VersionAsync(string package) =>
        Ssh.Sshd.RunAsync("dpkg-query", $"--admindir={_folder}/root/var/lib/dpkg", "-W", "-f", "${Version}", package);

    private static async Task<AptRoot> MakeAsync(
        HostRig rig,
        string name,
        (string Package, string Before, string After, string More)[] packages
    )
    {
        Assert.SkipUnless(File.Exists("/usr/bin/dpkg"), "It takes a Debian.");
        var root = new AptRoot(rig, name);
        foreach (
            var folder in new[]
            {
                "root/var/lib/dpkg/info",
                "root/var/lib/dpkg/updates",
                "root/var/lib/dpkg/triggers",
                "state/lists/partial",
                "cache/archives/partial",
                "log",
                "new",
            }
        )
        {
            Directory.CreateDirectory(Path.Combine(root._folder, folder));
        }

        await File.WriteAllTextAsync(Path.Combine(root._folder, "root/var/lib/dpkg/status"), "", ToolRig.Stop);
        await File.WriteAllTextAsync(
            Path.Combine(root._folder, "sources.list"),
            $"deb [trusted=yes] file:{root._folder}/new ./\n",
            ToolRig.Stop
        );
        foreach (var (package, before, after, more) in packages)
        {
            var old = await root.BuildAsync(package, before, "", Path.Combine(root._folder, $"{package}.deb"));
            await Ssh.Sshd.RunAsync(
                "dpkg",
                $"--root={root._folder}/root",
                "--force-not-root",
                "--log=/dev/null",
                "-i",
                old
            );
            var made = await root.BuildAsync(package, after, more, Path.Combine(root._folder, "new", $"{package}.deb"));
            await File.AppendAllTextAsync(
                Path.Combine(root._folder, "new", "Packages"),
                $"{(await Ssh.Sshd.RunAsync("dpkg-deb", "-f", made)).Trim()}\nFilename: ./{package}.deb\nSize: {new FileInfo(made).Length}\nSHA256: {(await Ssh.Sshd.RunAsync("sha256sum", made)).Split(' ')[0]}\n\n",
                ToolRig.Stop
            );
        }

        rig.Host.StandIn("apt-get", root.Real("apt-get"));
        rig.Host.StandIn("apt-mark", root.Real("apt-mark"));
        rig.Host.StandIn("pct", "export IN=$2; shift 3; exec \"$@\"");
        return root;
    }

    private string Real(string program) =>
        $"""
            in={_rig.Host.Programs}/apt/$IN; [ -n "$IN" ] || in={_rig.Host.Programs}/apt/node
            exec /usr/bin/{program} -o Dir::State=$in/state -o Dir::State::status=$in/root/var/lib/dpkg/status -o Dir::Cache=$in/cache -o Dir::Log=$in/log -o Dir::Etc::sourcelist=$in/sources.list \
              -o Dir::Etc::sourceparts=/dev/null -o APT::Sandbox::User=root -o Dpkg::Options::=--root=$in/root -o Dpkg::Options::=--force-not-root -o Dpkg::Options::=--log=/dev/null "$@"
            """;

    private async Task<string> BuildAsync(string package, string version, string more, string file)
    {
        var folder = Directory.CreateDirectory(Path.Combine(_folder, $"{package}-{version}", "DEBIAN")).FullName;
        await File.WriteAllTextAsync(
            Path.Combine(folder, "control"),
            $"Package: {package}\nVersion: {version}\nArchitecture: all\nMaintainer: tests <tests@example.org>\nDescription: for tests\n{more}",
            ToolRig.Stop
        );
        await Ssh.Sshd.RunAsync("dpkg-deb", "-b", Path.GetDirectoryName(folder)!, file);
        return file;
    }
}
