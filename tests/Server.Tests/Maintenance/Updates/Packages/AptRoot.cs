using System.Globalization;
using Jarvis.Server.Tests.Integrations.Hosts;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Maintenance.Updates;

/// <summary>
/// A minimal Debian root in a folder, which the real apt and dpkg upgrade from a local repository. The apt commands
/// that the rig's host receives are redirected to it, both for the node and through <c>pct</c> for a container.
/// </summary>
internal sealed class AptRoot
{
    private readonly HostRig _rig;
    private readonly string _folder;

    private AptRoot(HostRig rig, string name) =>
        (_rig, _folder) = (rig, Path.Combine(rig.Host.StubFolder, "apt", name));

    public static async Task<AptRoot> CreateForNodeAsync(
        HostRig rig,
        params (string Package, string Before, string After, string More)[] packages
    ) => await CreateAsync(rig, "node", packages);

    public static async Task<AptRoot> CreateForContainerAsync(
        HostRig rig,
        int vmid,
        params (string Package, string Before, string After, string More)[] packages
    ) => await CreateAsync(rig, vmid.ToString(CultureInfo.InvariantCulture), packages);

    /// <summary>Returns the installed version of a package.</summary>
    public Task<string> GetVersionAsync(string package) =>
        Sshd.RunAsync("dpkg-query", $"--admindir={_folder}/root/var/lib/dpkg", "-W", "-f", "${Version}", package);

    private static async Task<AptRoot> CreateAsync(
        HostRig rig,
        string name,
        (string Package, string Before, string After, string More)[] packages
    )
    {
        Assert.SkipUnless(File.Exists("/usr/bin/dpkg"), "Requires Debian.");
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

        await File.WriteAllTextAsync(Path.Combine(root._folder, "root/var/lib/dpkg/status"), "", ToolRig.Cancellation);
        await File.WriteAllTextAsync(
            Path.Combine(root._folder, "sources.list"),
            $"deb [trusted=yes] file:{root._folder}/new ./\n",
            ToolRig.Cancellation
        );
        foreach (var (package, before, after, extraFields) in packages)
        {
            var oldPackage = await root.BuildAsync(package, before, "", Path.Combine(root._folder, $"{package}.deb"));
            await Sshd.RunAsync(
                "dpkg",
                $"--root={root._folder}/root",
                "--force-not-root",
                "--log=/dev/null",
                "-i",
                oldPackage
            );
            var newPackage = await root.BuildAsync(
                package,
                after,
                extraFields,
                Path.Combine(root._folder, "new", $"{package}.deb")
            );
            await File.AppendAllTextAsync(
                Path.Combine(root._folder, "new", "Packages"),
                $"{(await Sshd.RunAsync("dpkg-deb", "-f", newPackage)).Trim()}\nFilename: ./{package}.deb\nSize: {new FileInfo(newPackage).Length}\nSHA256: {(await Sshd.RunAsync("sha256sum", newPackage)).Split(' ')[0]}\n\n",
                ToolRig.Cancellation
            );
        }

        rig.Host.AddStub("apt-get", root.GetWrapperScript("apt-get"));
        rig.Host.AddStub("apt-mark", root.GetWrapperScript("apt-mark"));
        rig.Host.AddStub("pct", "export IN=$2; shift 3; exec \"$@\"");
        return root;
    }

    private string GetWrapperScript(string program) =>
        $"""
            in={_rig.Host.StubFolder}/apt/$IN; [ -n "$IN" ] || in={_rig.Host.StubFolder}/apt/node
            exec /usr/bin/{program} -o Dir::State=$in/state -o Dir::State::status=$in/root/var/lib/dpkg/status -o Dir::Cache=$in/cache -o Dir::Log=$in/log -o Dir::Etc::sourcelist=$in/sources.list \
              -o Dir::Etc::sourceparts=/dev/null -o APT::Sandbox::User=root -o Dpkg::Options::=--root=$in/root -o Dpkg::Options::=--force-not-root -o Dpkg::Options::=--log=/dev/null "$@"
            """;

    private async Task<string> BuildAsync(string package, string version, string extraFields, string file)
    {
        var folder = Directory.CreateDirectory(Path.Combine(_folder, $"{package}-{version}", "DEBIAN")).FullName;
        await File.WriteAllTextAsync(
            Path.Combine(folder, "control"),
            $"Package: {package}\nVersion: {version}\nArchitecture: all\nMaintainer: tests <tests@example.org>\nDescription: for tests\n{extraFields}",
            ToolRig.Cancellation
        );
        await Sshd.RunAsync("dpkg-deb", "-b", Path.GetDirectoryName(folder)!, file);
        return file;
    }
}
