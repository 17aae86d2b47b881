using System.Text.Json;
using Jarvis.Assistant.Investigation;

namespace Jarvis.Server.Tests.Assistant.Investigation;

public sealed class ConfigNormalizerTests
{
    [Theory]
    [InlineData("""{"cipassword":"hunter2"}""")]
    [InlineData("""{"description":"log in as root with hunter2"}""")]
    [InlineData("""{"args":"-object secret,id=s0,data=hunter2"}""")]
    [InlineData("""{"args":"-spice port=1,password=hunter2"}""")]
    [InlineData("""{"env":"DB_PASS=hunter2"}""")]
    [InlineData("""{"lxc":[["lxc.environment","DB_PASS=hunter2"]]}""")]
    [InlineData("""{"args":"-fw_cfg name=opt/login,string=hunter2"}""")]
    [InlineData("""{"smbios1":"serial=ds=nocloud;s=http://localhost/hunter2/"}""")]
    [InlineData("""{"entrypoint":"redis-server --requirepass hunter2"}""")]
    [InlineData("""{"lxc":[["lxc.init.cmd","app -p hunter2"]]}""")]
    [InlineData("""{"lxc":[["lxc.hook.pre-start","unlock hunter2"]]}""")]
    [InlineData("""{"lxc":[["lxc.mount.entry","//nas/media mnt cifs user=bob,pass=hunter2 0 0"]]}""")]
    [InlineData("""{"a-future-option":"hunter2"}""")]
    public void Secrets_are_removed(string json)
    {
        var settings = Normalize(ConfigKind.Guest, json);

        Assert.DoesNotContain("hunter2", Assert.Single(settings.Values).Value, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("storage", "password", "\"hunter2\"")]
    [InlineData("storage", "encryption-key", """{"data":"hunter2"}""")]
    [InlineData("storage", "keyring", "\"key = hunter2\"")]
    [InlineData("storage", "options", "\"vers=3.0,pass=hunter2\"")]
    [InlineData("storage", "options", "\"password=a,,hunter2\"")]
    [InlineData("storage", "options", "\"user=bob%hunter2\"")]
    [InlineData("storage", "plugin_chap_pw", "\"hunter2\"")]
    [InlineData("storage", "server", "\"https://bob:hunter2@localhost\"")]
    [InlineData("iface", "options", """["wpa-ssid home","wpa-psk hunter2"]""")]
    [InlineData("iface", "options6", """["post-up curl -u bob:hunter2 localhost"]""")]
    [InlineData("iface", "comments", "\"switch login hunter2\"")]
    [InlineData("iface", "ovs_options", "\"options:psk=hunter2\"")]
    public void Secrets_of_storages_and_interfaces_are_removed(string section, string option, string json)
    {
        var kind = section is "storage" ? ConfigKind.Storage : ConfigKind.Network;

        var settings = Normalize(kind, $$"""[{"{{section}}":"a","{{option}}":{{json}} }]""");

        Assert.StartsWith("a/", Assert.Single(settings.Values).Key, StringComparison.Ordinal);
        Assert.DoesNotContain("hunter2", settings.ToJson(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("net0", "virtio=BC:24:11:00:00:01,bridge=vmbr0,tag=20")]
    [InlineData("scsi12", "local-lvm:vm-100-disk-0,size=32G")]
    [InlineData("lxc.cgroup2.devices.allow", "c 226:0 rwm")]
    [InlineData("lxc.mount.entry", "/dev/dri dev/dri none bind,optional,create=dir 0 0")]
    [InlineData("bridge_ports", "eno1")]
    [InlineData("gateway6", "fd00::1")]
    [InlineData("options", "vers=4.2,soft")]
    [InlineData("a-future-flag", "1")]
    public void Values_with_a_fixed_format_are_kept(string key, string value) =>
        Assert.Equal(value, Jarvis.Safety.SecretRedactor.Default.RedactStoredSetting(key, value));

    [Fact]
    public void An_edit_of_free_text_is_a_change() =>
        Assert.Equal(
            new ChangedSetting("args", "[redacted, length 2]", "[redacted, length 5]"),
            Assert.Single(Compare(ConfigKind.Guest, """{"args":"-a"}""", """{"args":"-a -b"}"""))
        );

    [Fact]
    public void Runtime_state_and_the_order_of_sets_are_not_changes()
    {
        Assert.Empty(
            Compare(ConfigKind.Guest, """{"cores":2,"digest":"a"}""", """{"lock":"backup","cores":"2","digest":"b"}""")
        );
        Assert.Empty(
            Compare(
                ConfigKind.Storage,
                """[{"storage":"local","content":"iso,backup","content-dirs":{"iso":"a","backup":"b"}}]""",
                """[{"storage":"local","content":"backup,iso","content-dirs":{"backup":"b","iso":"a"}}]"""
            )
        );
    }

    [Fact]
    public void Packages_are_compared_by_installed_version()
    {
        var changes = Compare(
            ConfigKind.Packages,
            """[{"Package":"a","OldVersion":"1","Version":"2"},{"Package":"b","OldVersion":"1","Version":"1"}]""",
            """[{"Package":"a","OldVersion":"2","Version":"2"},{"Package":"b","OldVersion":"1","Version":"3"}]"""
        );

        Assert.Equal(new ChangedSetting("a", "1", "2"), Assert.Single(changes));
    }

    [Fact]
    public void Each_changed_storage_has_its_own_entry()
    {
        var before = """[{"storage":"nfs","server":"10.0.0.5"},{"storage":"old","type":"dir"}]""";
        var after = """[{"storage":"nfs","server":"10.0.0.6"},{"storage":"new","type":"dir"}]""";
        var version = new ConfigVersionRow
        {
            Cluster = "lab",
            Kind = ConfigKind.Storage,
            Name = "",
            PreviousSettings = Normalize(ConfigKind.Storage, before).ToJson(),
            Settings = Normalize(ConfigKind.Storage, after).ToJson(),
            At = DateTimeOffset.UnixEpoch,
            SeenAt = DateTimeOffset.UnixEpoch,
        };

        Assert.Equal(
            ["Storage new was added", "Configuration of storage nfs changed: server", "Storage old was removed"],
            VersionEntries.Create(version).Select(entry => entry.Summary)
        );
    }

    [Fact]
    public void An_unexpected_response_is_not_an_empty_configuration() =>
        Assert.Null(ConfigNormalizer.Normalize(ConfigKind.Guest, JsonElement.Parse("null")));

    private static ConfigSettings Normalize(ConfigKind kind, string json) =>
        ConfigNormalizer.Normalize(kind, JsonElement.Parse(json))!;

    private static IReadOnlyList<ChangedSetting> Compare(ConfigKind kind, string before, string after) =>
        Normalize(kind, after).GetChangesSince(Normalize(kind, before));
}
