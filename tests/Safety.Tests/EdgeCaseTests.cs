using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace Jarvis.Safety.Tests;

/// <summary>Edge cases of identifiers, text sanitizing and secret redaction.</summary>
public sealed class EdgeCaseTests
{
    [Fact]
    public void Failed_parse_returns_the_default_value()
    {
        AssertDefaultOnFailure<ClusterKey>();
        AssertDefaultOnFailure<NodeName>();
        AssertDefaultOnFailure<StorageId>();
        AssertDefaultOnFailure<ServiceUnit>();
        AssertDefaultOnFailure<PackageName>();
        AssertDefaultOnFailure<VolumeId>();
        AssertDefaultOnFailure<SnapshotName>();
        Assert.False(VmId.TryCreate(99, out var id));
        Assert.Equal(default, id);
        Assert.False(GuestRef.TryParse("-web", out var guest));
        Assert.Equal(default, guest);

        static void AssertDefaultOnFailure<T>()
            where T : struct, ITextValue<T>
        {
            Assert.False(T.TryParse("-; ", out var value));
            Assert.Equal(default, value);
        }
    }

    [Fact]
    public void Guest_reference_serializes_as_its_name_or_vmid()
    {
        Assert.True(GuestRef.TryParse("web1", out var byName));
        Assert.Equal("\"web1\"", JsonSerializer.Serialize(byName));
        Assert.True(VmId.TryCreate(101, out var id));
        Assert.Equal("101", JsonSerializer.Serialize(GuestRef.Of(id)));
        Assert.Equal(id, JsonSerializer.Deserialize<VmId>("101"));
        Assert.Throws<JsonException>(() => JsonSerializer.Deserialize<VmId>("\"101\""));
    }

    [Fact]
    public void A_target_names_its_cluster_if_it_has_one()
    {
        Assert.Equal("path /mnt", new Target("", Kind.Path, "/mnt").ToString());
        Assert.Equal("guest 101 of lab", new Target("lab", Kind.Guest, "101").ToString());
    }

    [Theory]
    [InlineData(0x115F, true)]
    [InlineData(0x1160, true)]
    [InlineData(0x3164, true)]
    [InlineData(0xFFA0, true)]
    [InlineData(0x034F, true)]
    [InlineData(0xFE00, true)]
    [InlineData(0xFE0F, true)]
    [InlineData(0xE0000, true)]
    [InlineData(0xE0FFF, true)]
    [InlineData(0x115E, false)]
    [InlineData(0x1161, false)]
    [InlineData(0xFE10, false)]
    [InlineData(0xE1000, false)]
    public void Invisible_characters_are_escaped_or_removed(int codePoint, bool hidden)
    {
        var text = $"a{new Rune(codePoint)}b";
        Assert.Equal(hidden ? "ab" : text, PlainText.Stripped(text));
        Assert.Equal(hidden ? $"a\\u{{{codePoint:X}}}b" : text, PlainText.Shown(text, 60));
    }

    [Fact]
    public void Tabs_and_line_breaks_are_escaped() => Assert.Equal("a\\tb\\nc\\rd", PlainText.Shown("a\tb\nc\rd", 60));

    [Fact]
    public void The_lines_of_a_message_are_joined() =>
        Assert.Equal("E: one two \\u{1B}", PlainText.Joined("E: one\r\n\n\t two \e\n", 60));

    [Theory]
    [InlineData("a\u009dtitle\u009cb")]
    [InlineData("a\u0090data\u009cb")]
    [InlineData("a\u009fdata\u009cb")]
    public void C1_control_sequences_are_removed_entirely(string text) => Assert.Equal("ab", PlainText.Stripped(text));

    [Fact]
    public void Known_secrets_of_six_or_more_characters_are_redacted_longest_first()
    {
        var redactor = new SecretRedactor(["short", "sesame", "sesame-open-now"]);
        Assert.Equal("short [redacted] [redacted]", redactor.Redact("short sesame sesame-open-now"));
        Assert.Equal("pwd=[redacted]", redactor.Redact("pwd=ab"));
    }

    [Fact]
    public void Strings_and_numbers_under_a_secret_name_are_redacted_at_any_depth()
    {
        var redacted = new SecretRedactor([]).Redact(
            JsonNode.Parse("""{"token":"a","password":1,"secret":{"id":"x","of":[1,"y"]},"api_key":true,"cores":2}"""),
            static text => text
        );
        Assert.Equal(
            """{"token":"[redacted]","password":"[redacted]","secret":{"id":"[redacted]","of":["[redacted]","[redacted]"]},"api_key":true,"cores":2}""",
            redacted!.ToJsonString()
        );
    }
}
