using System.Security.Cryptography;
using System.Text;

namespace Jarvis.Simulator.Engine;

/// <summary>The digests of simulated images. Their algorithm is not a real one, so Jarvis asks no real registry about them.</summary>
internal static class SimulatedRegistry
{
    /// <param name="image">The image's name, with its tag.</param>
    /// <param name="isLatest">False for the image that the tag pointed to before it moved.</param>
    public static string GetDigest(string image, bool isLatest) =>
        "simulated:" + Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes($"{image} {isLatest}")));
}
