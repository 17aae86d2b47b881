using System.Text;
using Jarvis.Integrations.Hosts;
using Jarvis.Safety;

namespace Jarvis.Server.Tests.Integrations.Hosts;

public sealed class HostConfigReaderTests
{
    private static readonly HostConfigFile Storage = CreateFile("/etc/pve/storage.cfg", "dir: local\n");

    [Theory]
    [InlineData("/etc/pve/priv/storage/pbs.pw", "secret")]
    [InlineData("/etc/pve/nodes/pve1/priv/lock", "secret")]
    [InlineData("/etc/pve/nodes/pve1/custom.key", "secret")]
    [InlineData("/etc/pve/ceph/ceph.client.backup.keyring", "key = secret")]
    [InlineData("/etc/pve/notes.txt", "-----BEGIN OPENSSH PRIVATE KEY-----")]
    [InlineData("/etc/systemd/network/wg0.netdev", "PrivateKey = AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA=")]
    [InlineData("/etc/network/closed/wifi", "closed by the administrator")]
    public void Secrets_are_left_out_and_named(string path, string content)
    {
        var snapshot = HostConfigReader.Parse(
            CreateResult(Storage, CreateFile(path, content)),
            new PathPolicy([], ["/etc/network/closed"])
        );

        Assert.Equal(Storage.Path, Assert.Single(snapshot.Files).Path);
        Assert.Equal(path, Assert.Single(snapshot.ExcludedPaths));
    }

    [Fact]
    public void Links_modes_and_owners_are_preserved_despite_harmless_warnings()
    {
        var link = CreateFile("/etc/pve/local", "") with { LinkTarget = "nodes/pve1" };
        var result = CreateResult(link, Storage with { Mode = UnixFileMode.UserRead, Gid = 33 }) with
        {
            ExitCode = 1,
            Errors =
                "tar: etc/crypttab: Warning: Cannot stat: No such file or directory\n"
                + "tar: etc/pve: file changed as we read it\n",
        };

        var files = HostConfigReader.Parse(result, PathPolicy.Usual).Files;

        Assert.Equal("nodes/pve1", files[0].LinkTarget);
        Assert.Equal((UnixFileMode.UserRead, 33), (files[1].Mode, files[1].Gid));
        Assert.Equal("dir: local\n", Encoding.UTF8.GetString(files[1].Content.Span));
    }

    [Fact]
    public void An_incomplete_read_is_an_error_that_names_the_cause()
    {
        var complete = CreateResult(Storage);
        (CommandResult Result, string Cause)[] cases =
        [
            (complete with { TimedOut = true }, "timed out"),
            (complete with { BytesLeftOut = 1 }, "larger than 4 MiB"),
            (complete with { Errors = "tar: etc/fstab: Warning: Cannot open: Permission denied" }, "etc/fstab"),
            (complete with { ExitCode = 1, Output = "", Errors = "sudo: a password is required" }, "Settings → SSH"),
            (complete with { Output = "not base64!" }, "not an archive"),
            (CreateResult(CreateFile("/etc/hosts", "")), "pve-cluster"),
            (CreateResult(CreateFile("/etc/pve/../../x", "")), "invalid path"),
        ];

        Assert.All(cases, item =>
            Assert.Contains(
                item.Cause,
                Assert
                    .Throws<InvalidDataException>(() => HostConfigReader.Parse(item.Result, PathPolicy.Usual))
                    .Message,
                StringComparison.Ordinal
            )
        );
    }

    [Fact]
    public void The_sudo_rule_has_no_wildcards_or_special_characters() =>
        Assert.Matches(@"\A[A-Za-z0-9_./ -]+\z", HostConfigCommand.SudoRule);

    private static HostConfigFile CreateFile(string path, string content) => new(path, Encoding.UTF8.GetBytes(content));

    private static CommandResult CreateResult(params HostConfigFile[] files) =>
        new(0, TimedOut: false, Convert.ToBase64String(HostConfigArchive.Write(files)), "", 0);
}
