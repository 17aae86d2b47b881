using Jarvis.Platform.Core;

namespace Jarvis.Server.Tests.Platform.Core;

public sealed class EditDistanceTests
{
    [Theory]
    [InlineData("", "port", 4)]
    [InlineData("JARVIS", "jarvis", 0)]
    [InlineData("kitten", "sitting", 3)]
    [InlineData("port", "prot", 2)]
    public void The_Levenshtein_distance_ignores_case(string a, string b, int expected) =>
        Assert.Equal(expected, EditDistance.IgnoringCase(a, b));

    [Fact]
    public void A_transposition_can_count_as_one_edit() =>
        Assert.Equal(1, EditDistance.WithTranspositions("port", "prot", limit: 1));
}
