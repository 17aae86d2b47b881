using Jarvis.Integrations.Cameras;
using Jarvis.Platform.Core;

namespace Jarvis.Server.Tests.Platform.Core;

public sealed class SecretChangeTests
{
    [Theory]
    [InlineData(true, "added=new, replaced=new")]
    [InlineData(false, "deleted=old, replaced=old")]
    public async Task Secrets_change_only_with_a_commit_and_no_copy_remains(bool commits, string expected)
    {
        using var folder = new TestFolder();
        var files = new CameraSecrets(new SecretProtector(folder.Path));
        files.Write("replaced", "old");
        files.Write("deleted", "old");

        using (var change = await SecretChange.BeginAsync(files))
        {
            change.Set("replaced", "new");
            change.Set("added", "new");
            change.Set("deleted", "");
            change.Delete("missing");
            if (commits)
            {
                change.Commit();
            }
        }

        var keys = Directory.GetFiles(folder.File("cameras")).Select(file => Path.GetFileNameWithoutExtension(file));
        Assert.Equal(
            expected,
            string.Join(", ", keys.Order(StringComparer.Ordinal).Select(key => $"{key}={files.Read(key)}"))
        );
    }
}
