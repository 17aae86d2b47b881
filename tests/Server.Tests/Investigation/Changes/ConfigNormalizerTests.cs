using System.Text.Json;
using Jarvis.Server.Investigation.Changes;

namespace Jarvis.Server.Tests.Investigation.Changes;

public sealed class ConfigNormalizerTests
{
    [Theory]
    [InlineData("""{"cipassword":"hunter2"}""")]
    [InlineData("""{"description":"log in as root with hunter2"}""")]
    [InlineData("""{"args":"-object secret,id=s0,data=hunter2"}""")]
    [InlineData("""{"args":"-spice port=1,password=hunter2"}""")]
    [InlineData("""{"env":"DB_PASS=hunter2"}""")]
    [InlineData("""{"lxc":[["lxc.environment","DB_PASS=hunter2"]]}""")]
    public void Secrets_are_removed(string json)
    {
        var settings = Normalize(ConfigKind.Guest, json);

        Assert.DoesNotContain("hunter2", Assert.Single(settings.Values).Value, StringComparison.Ordinal);
    }

    [Fact]
    public void Runtime_state_and_the_order_of_sets_are_not_changes()
    {
        Assert.Empty(
            Compare(ConfigKind.Guest, """{"cores":2,"digest":"a"}""", """{"lock":"backup","cores":"2","digest":"b"}""")
        );
        Assert.Empty(
            Compare(
                ConfigKind.Storage,
                """[{"storage":"local","content":"iso,backup"}]""",
                """[{"storage":"local","content":"backup,iso"}]"""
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
        var version = new ConfigVersionEntity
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
