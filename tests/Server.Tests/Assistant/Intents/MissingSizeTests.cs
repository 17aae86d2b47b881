using System.Text.Json;
using Jarvis.Server.Assistant.Answers.Formatters;
using Jarvis.Server.Platform.Formatting;

namespace Jarvis.Server.Tests.Assistant.Intents;

public sealed class MissingSizeTests
{
    [Fact]
    public void A_storage_without_a_size_has_no_usage()
    {
        var row = JsonElement.Parse("""{"name":"san","status":"available","usedBytes":0,"totalBytes":0}""");

        Assert.Equal("san is available, but reports no size.", StorageFormatter.DescribeStorage(row));
    }

    [Theory]
    [InlineData(double.NaN)]
    [InlineData(double.PositiveInfinity)]
    public void A_share_of_a_size_of_zero_is_unknown(double fraction) =>
        Assert.Equal("an unknown percentage", DisplayFormat.Percent(fraction));
}
