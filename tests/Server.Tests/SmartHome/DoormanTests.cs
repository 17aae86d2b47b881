using Jarvis.Server.SmartHome;
using Microsoft.Extensions.Time.Testing;

namespace Jarvis.Server.Tests.SmartHome;

/// <summary>Of whom people are told, by a clock that the test moves.</summary>
public sealed class DoormanTests
{
    private readonly FakeTimeProvider _time = new(new(2026, 6, 1, 12, 0, 0, TimeSpan.Zero));
    private readonly CameraRules _rules = new() { Entrances = ["front_door", "back_door"] };
    private readonly Doorman _door;
    private int _count;

    public DoormanTests() => _door = new(_time);

    [Fact]
    public void A_face_that_is_recognised_late_names_the_person_who_was_waiting()
    {
        var anna = Come();
        Assert.Equal(default, _door.See(anna, _rules));
        Pass(2.9);
        Assert.Empty(_door.Due(_rules));

        var (told, face) = _door.See(anna with { Name = "Anna" }, _rules);

        Assert.Equal(("Anna", "Anna"), (told?.Who, face?.Who));
        Pass(60);
        Assert.Empty(_door.Due(_rules));
        Assert.Equal(default, _door.See(anna with { Name = "Anna" }, _rules));
    }

    [Fact]
    public void Who_is_unknown_after_three_seconds_is_told_of_once_and_a_face_after_that_is_only_noted()
    {
        var somebody = Come();
        _door.See(somebody, _rules);
        Pass(3);

        // An answer that was long on its way says nothing of the last second.
        Assert.Empty(_door.Due(_rules, asked: _door.NextDue - TimeSpan.FromSeconds(1)));
        Assert.Null(Assert.Single(_door.Due(_rules)).Who);

        var (told, face) = _door.See(somebody with { Name = "Ben" }, _rules);
        Assert.Equal((null, "Ben"), (told, face?.Who));
        Assert.Empty(_door.Due(_rules));
    }

    [Fact]
    public void A_camera_that_told_is_quiet_for_its_pause_and_others_are_not()
    {
        Assert.Equal(["front_door"], Tell(Come()));
        Pass(120);
        Assert.Empty(Tell(Come()));
        Assert.Equal(["back_door"], Tell(Come("back_door")));
        Pass(181);
        Assert.Equal(["front_door"], Tell(Come()));
    }

    [Fact]
    public void Somebody_known_keeps_nobody_unknown_from_being_told_of()
    {
        Assert.Equal("Anna", _door.See(Come() with { Name = "Anna" }, _rules).Told?.Who);
        Assert.Null(_door.See(Come() with { Name = "Ben" }, _rules).Told);
        Assert.Equal(["front_door"], Tell(Come()));
        Assert.Null(_door.See(Come() with { Name = "Anna" }, _rules).Told);
    }

    [Fact]
    public void What_is_no_person_at_an_entrance_just_now_is_told_to_nobody()
    {
        Assert.Empty(Tell(Come() with { Label = "cat" }));
        Assert.Empty(Tell(Come() with { Doubtful = true }));
        Assert.Empty(Tell(Come("garden")));
        Assert.Empty(Tell(Come() with { Start = _time.GetUtcNow().AddHours(-1) }));
        var before = Come();
        _door.Learn([before], _time.GetUtcNow().AddSeconds(1), _rules);
        Assert.Empty(Tell(before));
        Assert.Empty(Tell(Come(), _rules with { Alerts = false }));
        Assert.Equal(["front_door"], Tell(Come()));
    }

    [Fact]
    public void After_a_restart_people_are_told_of_who_came_meanwhile_and_of_nobody_twice()
    {
        var (told, inTheQuiet, missed, old) = (
            Come(),
            Come(),
            Come("back_door"),
            Come("back_door") with
            {
                Start = _time.GetUtcNow().AddMinutes(-9),
            }
        );
        _door.Remember(new(told, null), told: true);
        Pass(360);

        _door.Learn([missed, inTheQuiet, told, old], _time.GetUtcNow().AddMinutes(-10), _rules);
        foreach (var seen in new[] { told, inTheQuiet, missed })
        {
            _door.See(seen, _rules);
        }

        Pass(3);

        Assert.Equal([missed.Id], _door.Due(_rules).Select(a => a.Seen.Id));
        Assert.Equal("Anna", _door.See(told with { Name = "Anna" }, _rules).Face?.Who);
    }

    [Theory]
    [InlineData("front_door", true)]
    [InlineData("FrontDoor", true)]
    [InlineData("door2", true)]
    [InlineData("doorbell-cam", true)]
    [InlineData("driveway", true)]
    [InlineData("garden_gate_1", true)]
    [InlineData("indoor_kitchen", false)]
    [InlineData("outdoor_pool", false)]
    [InlineData("central_hall", false)]
    public void Entrances_are_the_cameras_whose_name_says_so_in_a_word(string camera, bool entrance) =>
        Assert.Equal(entrance, new CameraRules().IsEntrance(camera));

    [Fact]
    public void Where_faces_are_not_read_everybody_is_unknown()
    {
        var rules = _rules with { Faces = false };
        Assert.Equal(default, _door.See(Come() with { Name = "Anna" }, rules));
        Pass(3);
        Assert.Null(Assert.Single(_door.Due(rules)).Who);
    }

    private Sighting Come(string camera = "front_door") =>
        new()
        {
            Id = $"{++_count}.5-abc",
            Camera = camera,
            Label = "person",
            Start = _time.GetUtcNow(),
        };

    /// <summary>Cameras at which somebody is told of who is seen and never recognised.</summary>
    private IEnumerable<string> Tell(Sighting seen, CameraRules? rules = null)
    {
        _door.See(seen, rules ?? _rules);
        Pass(3);
        return [.. _door.Due(rules ?? _rules).Select(a => a.Seen.Camera)];
    }

    private void Pass(double seconds) => _time.Advance(TimeSpan.FromSeconds(seconds));
}
