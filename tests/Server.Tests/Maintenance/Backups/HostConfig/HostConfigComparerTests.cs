using System.Text;
using Jarvis.Integrations.Hosts;
using Jarvis.Maintenance.Backups;

namespace Jarvis.Server.Tests.Maintenance.Backups;

public sealed class HostConfigComparerTests
{
    [Fact]
    public void A_new_modification_time_is_not_a_change()
    {
        var file = CreateFile("/etc/hosts", "a");

        Assert.False(HostConfigComparer.HasChanges([file], [file with { ModifiedAt = file.ModifiedAt.AddDays(1) }]));
    }

    [Fact]
    public void Added_removed_edited_binary_and_chmodded_files_are_described()
    {
        HostConfigFile[] before =
        [
            CreateFile("/b", "old"),
            CreateFile("/c", "1"),
            CreateFile("/d", "\01"),
            CreateFile("/e", ""),
        ];
        HostConfigFile[] after =
        [
            CreateFile("/a", "new"),
            CreateFile("/c", "2"),
            CreateFile("/d", "\02"),
            CreateFile("/e", "") with
            {
                Mode = UnixFileMode.UserRead,
            },
        ];

        var changes = HostConfigComparer.Compare(before, new(after, []));

        Assert.Equal(
            [
                "/a Added +1 -0 ",
                "/b Removed +0 -1 ",
                "/c Modified +1 -1 ",
                "/d Modified + - ",
                "/e Modified +0 -0 0 0:0 → 400 0:0",
            ],
            changes.Files.Select(file =>
                $"{file.Path} {file.Kind} +{file.Diff?.Added} -{file.Diff?.Removed} {file.Permissions}"
            )
        );
    }

    private static HostConfigFile CreateFile(string path, string content) => new(path, Encoding.UTF8.GetBytes(content));
}
