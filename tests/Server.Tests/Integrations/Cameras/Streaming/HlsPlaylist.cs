using System.Globalization;
using System.Text.RegularExpressions;

namespace Jarvis.Server.Tests.Integrations.Cameras;

/// <summary>A live playlist, parsed strictly according to RFC 8216.</summary>
internal sealed partial record HlsPlaylist(
    string Init,
    long Discontinuities,
    int Target,
    IReadOnlyList<(long Number, double Seconds, string Address)> Segments
)
{
    public static HlsPlaylist Parse(string text)
    {
        var match = PlaylistPattern().Match(text);
        Assert.True(match.Success, text);
        long Number(string name) => long.Parse(match.Groups[name].Value, CultureInfo.InvariantCulture);
        var segments = match
            .Groups["seconds"]
            .Captures.Zip(match.Groups["address"].Captures, (s, a) =>
                (Seconds: double.Parse(s.Value, CultureInfo.InvariantCulture), a.Value)
            );
        var playlist = new HlsPlaylist(
            match.Groups["init"].Value,
            Number("before"),
            (int)Number("target"),
            [.. segments.Select((s, i) => (Number("first") + i, s.Seconds, s.Value))]
        );
        Assert.All(playlist.Segments, s => Assert.True(Math.Round(s.Seconds) <= playlist.Target, text));
        return playlist;
    }

    [GeneratedRegex(
        """
            \A#EXTM3U
            #EXT-X-VERSION:7
            #EXT-X-INDEPENDENT-SEGMENTS
            #EXT-X-TARGETDURATION:(?<target>\d+)
            #EXT-X-MEDIA-SEQUENCE:(?<first>\d+)
            #EXT-X-DISCONTINUITY-SEQUENCE:(?<before>\d+)
            #EXT-X-MAP:URI="(?<init>[^"\s]+)"
            (?:#EXTINF:(?<seconds>\d+\.\d+),
            (?<address>[^#\s]+)
            )+\z
            """
    )]
    private static partial Regex PlaylistPattern();
}
