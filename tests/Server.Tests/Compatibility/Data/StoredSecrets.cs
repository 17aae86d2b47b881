using System.Text;
using System.Text.Json.Nodes;
using Jarvis.Server.Tests.Server.Cli;

namespace Jarvis.Server.Tests.Compatibility.Data;

/// <summary>The secrets in a released data folder, collected before the first start.</summary>
internal sealed class StoredSecrets
{
    private readonly string _folder;
    private readonly List<byte[]> _secrets;

    public StoredSecrets(string folder, JsonNode expected)
    {
        _folder = folder;
        var sent = expected["outgoing"]!.AsArray().Select(call => call!["sends"]![0]);
        JsonNode?[] others =
        [
            expected["singleSignOn"]?["clientSecret"],
            expected["secondFactors"]?["totpSecret"],
            expected["notesChange"]?["password"],
        ];
        string[] texts =
        [
            .. sent.Concat(expected["sentUnprompted"]!.AsArray())
                .Concat(others)
                .OfType<JsonNode>()
                .Select(secret => $"{secret}"),
            $"{expected["proxmox"]!["token"]}".Split('=')[1],
        ];
        _secrets = [.. texts.Select(Encoding.UTF8.GetBytes)];
        if (!File.Exists(Path.Combine(folder, "secrets.key")))
        {
            AddPlainTextKeys();
        }
    }

    /// <summary>Searches the data folder, the log, an encrypted backup and the output of the backup command.</summary>
    public async Task AssertHiddenAsync(LogLines log)
    {
        using var target = new TestFolder();
        var run = await CliRun.ExecuteWithInputAsync(
            "a passphrase for tests",
            "backup",
            target.Path,
            "--encrypt",
            "--data",
            _folder
        );
        Assert.Equal((0, ""), (run.Code, run.Error));
        var archive = Assert.Single(TestFolder.Read(target.Path));
        // Compression alone would hide the secrets from this search.
        Assert.Equal(0, archive.Bytes.AsSpan().IndexOf("jarvis-backup:1\n"u8));
        Assert.NotEmpty(log.All);

        var places = TestFolder
            .Read(_folder)
            .Append(archive)
            .Append((File: "log", Bytes: Encoding.UTF8.GetBytes(string.Join('\n', log.All) + run.Output)));
        var leaks = places.Where(place => _secrets.Exists(secret => place.Bytes.AsSpan().IndexOf(secret) >= 0));
        Assert.Empty(leaks.Select(place => place.File));
    }

    /// <summary>Format 1 stores its secrets in plain text, including the keys that the server generated.</summary>
    private void AddPlainTextKeys()
    {
        string[] texts =
        [
            File.ReadAllText(Path.Combine(_folder, "notifications/push.secret")).Split('.')[1],
            // The second line of base64 has the end of the private key.
            File.ReadAllLines(Path.Combine(_folder, "tls/ca.key"))[2],
            File.ReadAllLines(Path.Combine(_folder, "tls/server.key"))[2],
        ];
        _secrets.AddRange(texts.Select(Encoding.UTF8.GetBytes));
        _secrets.Add(File.ReadAllBytes(Path.Combine(_folder, "signing.key")));

        // The search must be able to find each of them.
        var files = TestFolder.Read(_folder).ToList();
        Assert.All(_secrets, secret => Assert.Contains(files, file => file.Bytes.AsSpan().IndexOf(secret) >= 0));
    }
}
