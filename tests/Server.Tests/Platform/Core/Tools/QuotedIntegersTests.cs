using System.Text;
using Jarvis.Platform.Core;

namespace Jarvis.Server.Tests.Platform.Core;

public sealed class QuotedIntegersTests
{
    [Theory]
    [InlineData("start_vm", """{"guest":"100"}""", """{"guest":100}""")]
    [InlineData("start_vm", """ { "cluster" : "ü", "guest" : "100" } """, """ { "cluster" : "ü", "guest" : 100 } """)]
    [InlineData("start_vm", """{"guest":"100","guest":"101"}""", """{"guest":100,"guest":101}""")]
    [InlineData("start_vm", """{"guest":"100","vmid":"101"}""", """{"guest":100,"vmid":"101"}""")]
    [InlineData("update_guest", """{"guest":"100","cores":"0"}""", """{"guest":100,"cores":0}""")]
    [InlineData("set_thermostat", """{"temperature":"-5"}""", """{"temperature":-5}""")]
    [InlineData("create_snapshot", """{"guest":"100","description":"7"}""", """{"guest":100,"description":"7"}""")]
    [InlineData(
        "bulk_guests",
        """{"selector":{"tag":"5","names":["100","db",102]}}""",
        """{"selector":{"tag":"5","names":[100,"db",102]}}"""
    )]
    public void Quotes_are_removed_only_where_the_schema_takes_a_number(string tool, string sent, string expected) =>
        Assert.Equal(expected, Unquote(tool, sent));

    [Theory]
    [InlineData("""{"guest":""}""")]
    [InlineData("""{"guest":"-"}""")]
    [InlineData("""{"guest":"-0"}""")]
    [InlineData("""{"guest":"0100"}""")]
    [InlineData("""{"guest":"+100"}""")]
    [InlineData("""{"guest":" 100"}""")]
    [InlineData("""{"guest":"100.0"}""")]
    [InlineData("""{"guest":"1e2"}""")]
    [InlineData("""{"guest":"100,101"}""")]
    [InlineData("""{"guest":"１００"}""")]
    [InlineData("""{"guest":"\u003100"}""")]
    [InlineData("""{"guest":"10000000000000000000"}""")]
    [InlineData("""{"guest":["100"]}""")]
    [InlineData("""{"guest":"100","\ud800":1}""")]
    [InlineData("""{"guest":"100",""")]
    [InlineData("\"100\"")]
    [InlineData("")]
    public void Anything_else_reaches_the_gate_unchanged(string sent) => Assert.Equal(sent, Unquote("start_vm", sent));

    [Fact]
    public void Arguments_of_an_unknown_tool_are_unchanged() =>
        Assert.Equal("""{"guest":"100"}""", Unquote("no_such_tool", """{"guest":"100"}"""));

    /// <summary>In any other union of number and text, "100" would be ambiguous.</summary>
    [Fact]
    public void The_only_union_in_the_catalogue_is_a_guest_id_or_name()
    {
        const string GuestUnion =
            "\"anyOf\":[{\"type\":\"integer\",\"minimum\":100,\"maximum\":999999999},{\"type\":\"string\",\"maxLength\":253}]";

        Assert.All(ProductCatalogue.Instance.Tools, tool =>
            Assert.DoesNotContain(
                "anyOf",
                tool.Schema.GetRawText().Replace(GuestUnion, "", StringComparison.Ordinal),
                StringComparison.Ordinal
            )
        );
    }

    private static string Unquote(string tool, string arguments)
    {
        var schema = ProductCatalogue.Instance.Find(tool)?.Schema;
        return Encoding.UTF8.GetString(QuotedIntegers.Unquote(Encoding.UTF8.GetBytes(arguments), schema).Span);
    }
}
