using Jarvis.Server.Voice;

namespace Jarvis.Server.Tests.Server.Voice;

public sealed class PronunciationTests
{
    private static readonly string[] Dictionary =
    [
        "and AE N D",
        "four F AO R",
        "hundred HH AH N D R AH D",
        "oh OW",
        "one W AH N",
        "smart S M AA R T",
        "sorry S AA R IY",
        "start S T AA R T",
        "t T IY",
        "tv T IY V IY",
        "v V IY",
        "zero Z IH R OW",
    ];

    [Theory]
    [InlineData("start", "S T AA R T", "S T AA AA T", "S T AA AH T")]
    [InlineData("sorry", "S AA R IY")]
    [InlineData("archlinux", "AA R CH L IH N AH K S", "AA AA CH L IH N AH K S", "AA AH CH L IH N AH K S")]
    public async Task Words_have_rhotic_and_non_rhotic_pronunciations(string word, params string[] expected) =>
        Assert.Equal(expected, await GetPronunciationsAsync(word));

    [Fact]
    public async Task Non_rhotic_variants_do_not_displace_the_spoken_forms_of_a_number() =>
        Assert.Contains(
            "S M AA R T T IY V IY W AH N HH AH N D R AH D AE N D F AO R",
            await GetPronunciationsAsync("smart-tv-104")
        );

    private static async Task<IEnumerable<string>> GetPronunciationsAsync(string word) =>
        (
            await PronunciationDictionary.BuildAsync([word], Dictionary, words =>
                Task.FromResult<IReadOnlyList<string>>([.. words.Select(_ => "ɑːɹtʃlɪnəks")])
            )
        )
            .Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .Select(l => l[(l.IndexOf(' ', StringComparison.Ordinal) + 1)..]);
}
