using System.Text.Json;
using Jarvis.Platform.Core;

namespace Jarvis.Server.Tests.Platform.Core;

public sealed class PublishedSchemaTests
{
    /// <summary>Matches a bound of ten or more digits, or a length of 2,000 or more.</summary>
    internal const string LargeLimit = """
        "m(in|ax)imum":\s*-?\d{10}|"max(Length|Items)":\s*([2-9]\d{3}|\d{5})
        """;

    [Theory]
    [InlineData("""{"minimum":-9223372036854775808,"maximum":9223372036854775807}""", "{}")]
    [InlineData("""{"minimum":1,"maximum":2147483647}""", """{"minimum":1}""")]
    [InlineData("""{"minimum":100,"maximum":999999999}""", """{"minimum":100,"maximum":999999999}""")]
    [InlineData("""{"maxLength":2000,"minLength":1}""", """{"minLength":1}""")]
    [InlineData("""{"maxLength":1999}""", """{"maxLength":1999}""")]
    [InlineData("""{"items":{"anyOf":[{"maxLength":4096}]}}""", """{"items":{"anyOf":[{}]}}""")]
    [InlineData("""{"properties":{"maximum":{"maxLength":4096}}}""", """{"properties":{"maximum":{}}}""")]
    public void Only_large_limits_are_omitted(string schema, string expected) =>
        Assert.Equal(expected, PublishedSchema.Create(JsonElement.Parse(schema)).GetRawText());

    [Fact]
    public void No_tool_publishes_a_large_limit()
    {
        var tools = ProductCatalogue.Instance.Tools;

        Assert.Matches(LargeLimit, string.Concat(tools.Select(tool => tool.Schema.GetRawText())));
        Assert.All(tools, tool => Assert.DoesNotMatch(LargeLimit, PublishedSchema.Create(tool.Schema).GetRawText()));
    }
}
